/// Finds work that isn't happening, and notifications that haven't arrived. Runs on the leader.
package io.scheduleddb.scheduler.health;
