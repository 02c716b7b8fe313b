/// Computes scheduled times from cron expressions, intervals and recurrence rules, including time
/// zones and DST transitions. Results depend only on the arguments and this machine's time zone
/// data; the module uses no threads, clock or files.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.schedule {
  requires transitive io.scheduleddb.api;
  requires static org.jspecify;

  exports io.scheduleddb.schedule;
}
