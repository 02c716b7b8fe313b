/// Decides which calls are due and records their outcomes. It starts no threads and opens no
/// sockets or files.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.scheduler {
  requires io.scheduleddb.schedule;
  requires transitive io.scheduleddb.api;
  requires jakarta.json;
  requires static org.jspecify;

  exports io.scheduleddb.scheduler;
  exports io.scheduleddb.scheduler.config;
  exports io.scheduleddb.scheduler.restore;
  exports io.scheduleddb.scheduler.simulation;
  exports io.scheduleddb.scheduler.testclock;
}
