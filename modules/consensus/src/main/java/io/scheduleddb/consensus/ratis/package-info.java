/// Adapts Ratis to a database that must not lose data.
package io.scheduleddb.consensus.ratis;
