/// The `apply` command, which updates the server to match a set of files.
package io.scheduleddb.cli.apply;
