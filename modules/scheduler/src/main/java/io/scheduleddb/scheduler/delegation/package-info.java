/// Delegation of calls from the leader to other nodes.
package io.scheduleddb.scheduler.delegation;
