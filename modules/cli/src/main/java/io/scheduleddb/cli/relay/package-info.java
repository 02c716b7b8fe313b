/// The command `relay`, which sends the rows of an outbox table in PostgreSQL to the cluster.
package io.scheduleddb.cli.relay;
