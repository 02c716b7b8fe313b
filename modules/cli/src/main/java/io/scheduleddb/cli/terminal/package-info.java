/// Terminal input and output: tables, documents, files and times.
package io.scheduleddb.cli.terminal;
