/// The leader's other work: takeover, granting and reading slots, and periodic tasks.
package io.scheduleddb.scheduler.leader;
