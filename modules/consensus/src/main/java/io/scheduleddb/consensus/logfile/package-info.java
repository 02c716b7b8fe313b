/// Reads and writes the log's files while Ratis isn't running.
package io.scheduleddb.consensus.logfile;
