/// Verifies a node's data, and rebuilds the node if the data is damaged.
package io.scheduleddb.server.integrity;
