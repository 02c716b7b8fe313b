/// The archive of base backups and log entries, from which a cluster can be restored to any time.
package io.scheduleddb.server.archive;
