/// Starts the call for each due entry and records its result. Runs on the leader.
package io.scheduleddb.scheduler.dispatch;
