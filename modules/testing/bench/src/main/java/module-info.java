/// Benchmarks. Not shipped.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.bench {
  requires io.scheduleddb.api;
  requires io.scheduleddb.delivery;
  requires io.scheduleddb.testkit;
  requires java.net.http;
  requires static org.jspecify;
}
