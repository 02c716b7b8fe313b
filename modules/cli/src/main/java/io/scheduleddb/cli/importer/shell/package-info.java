/// Interprets shell commands without running them, and converts `curl` and `wget` to HTTP calls.
package io.scheduleddb.cli.importer.shell;
