/// Exports a node's traces to an OpenTelemetry collector.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.tracing {
  requires transitive io.scheduleddb.api;
  requires io.opentelemetry;
  requires java.logging;
  requires static org.jspecify;

  exports io.scheduleddb.tracing;
}
