/// Assembles a node's scheduler.
package io.scheduleddb.scheduler;
