/** Creates and cancels jobs in the caller's JDBC transaction. */
@org.jspecify.annotations.NullMarked
module io.scheduleddb.outbox {
  requires transitive io.scheduleddb.client;
  requires transitive java.sql;
  requires static org.jspecify;

  exports io.scheduleddb.outbox;
}
