/// Prepares the store of a backup for a new cluster, and forecasts what that cluster will deliver.
package io.scheduleddb.scheduler.restore;
