/// SQLite sessions, statements, checkpoints and schema migration, independent of the stored data.
package io.scheduleddb.storage.sqlite;
