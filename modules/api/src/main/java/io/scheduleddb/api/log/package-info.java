/// The replicated log: its commands, their replies, and cluster membership.
package io.scheduleddb.api.log;
