/// The steps and child jobs of resumable executions.
package io.scheduleddb.api.step;
