/// Stores and reads the steps and child jobs of resumable executions.
package io.scheduleddb.scheduler.step;
