/// Stores jobs, slot entries and history in SQLite.
package io.scheduleddb.storage;
