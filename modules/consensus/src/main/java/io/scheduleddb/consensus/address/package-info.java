/// Resolves the addresses of other nodes, including nodes that have just moved.
package io.scheduleddb.consensus.address;
