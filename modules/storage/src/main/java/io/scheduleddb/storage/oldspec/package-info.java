/// Reads job specs from the columns that they had up to schema 15, and migrates them.
package io.scheduleddb.storage.oldspec;
