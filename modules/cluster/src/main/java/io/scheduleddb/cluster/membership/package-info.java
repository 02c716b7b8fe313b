/// Adds and removes members once the cluster's log is running.
package io.scheduleddb.cluster.membership;
