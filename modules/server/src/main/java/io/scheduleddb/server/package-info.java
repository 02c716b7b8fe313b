/// The entry point, which assembles, starts and stops a node.
package io.scheduleddb.server;
