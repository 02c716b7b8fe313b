/// A node's identity, settings and persistent membership state.
package io.scheduleddb.cluster.node;
