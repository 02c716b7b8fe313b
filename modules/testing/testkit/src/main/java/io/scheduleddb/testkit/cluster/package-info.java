/// Runs single nodes and clusters as a user would.
///
/// A [io.scheduleddb.testkit.cluster.ServerProcess] runs the product's runtime image, and an
/// [io.scheduleddb.testkit.cluster.ApiClient] sends requests to it. A
/// [io.scheduleddb.testkit.cluster.ServerCluster] runs several nodes, either on the loopback
/// address or in network namespaces that can be partitioned.
package io.scheduleddb.testkit.cluster;
