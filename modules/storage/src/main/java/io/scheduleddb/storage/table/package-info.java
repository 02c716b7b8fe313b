/// The SQL of the store, with one class per table.
package io.scheduleddb.storage.table;
