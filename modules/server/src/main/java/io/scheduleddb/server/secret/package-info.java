/// Keeps a node with the wrong key for secrets from doing harm.
package io.scheduleddb.server.secret;
