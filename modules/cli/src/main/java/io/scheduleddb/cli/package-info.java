/// The command-line client for a running server.
package io.scheduleddb.cli;
