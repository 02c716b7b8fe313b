/// What all importers share: reading the fields of an entry, building its job, and collecting the
/// results.
package io.scheduleddb.cli.importer.entry;
