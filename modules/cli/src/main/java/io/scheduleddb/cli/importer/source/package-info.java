/// One importer for each scheduler, with the rules by which that scheduler runs its entries.
package io.scheduleddb.cli.importer.source;
