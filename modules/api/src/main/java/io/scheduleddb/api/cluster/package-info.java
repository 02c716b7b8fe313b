/// Ports for peer discovery, communication between nodes and cluster membership.
package io.scheduleddb.api.cluster;
