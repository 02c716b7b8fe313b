/** Runs Scheduled-DB in JUnit tests, with a manually advanced clock. */
@org.jspecify.annotations.NullMarked
module io.scheduleddb.junit {
  requires transitive io.scheduleddb.client;
  requires transitive org.junit.jupiter.api;
  requires jdk.httpserver;
  requires static org.jspecify;

  exports io.scheduleddb.junit;
}
