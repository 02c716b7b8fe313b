/// Runs a scheduler on a clock that users' tests advance.
package io.scheduleddb.scheduler.testclock;
