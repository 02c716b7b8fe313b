/// Logging and process termination.
package io.scheduleddb.server.process;
