/// Consistent images of the database file for backups and snapshots, and the file's pages.
package io.scheduleddb.storage.image;
