/// The content of notifications: the rule that applies, the message, and its request in each
/// format.
package io.scheduleddb.scheduler.notification;
