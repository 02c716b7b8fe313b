/// Lets nodes without a cluster agree on a founder.
package io.scheduleddb.cluster.formation;
