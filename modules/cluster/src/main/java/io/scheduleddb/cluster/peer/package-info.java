/// Queries other nodes for their identity and their view of the cluster.
package io.scheduleddb.cluster.peer;
