/// Protects the cluster from a node that has the wrong encryption key for secrets.
package io.scheduleddb.server.secret;
