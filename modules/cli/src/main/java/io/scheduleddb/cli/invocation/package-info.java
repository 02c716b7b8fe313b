/// Defines commands, and gives them access to their arguments and the server.
package io.scheduleddb.cli.invocation;
