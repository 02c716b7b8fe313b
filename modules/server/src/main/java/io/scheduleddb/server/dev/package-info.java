/// `scheduled-db dev`: a node for users' tests, with a manually advanced clock.
package io.scheduleddb.server.dev;
