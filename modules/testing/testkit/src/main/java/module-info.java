/// Shared test support. Not shipped.
@org.jspecify.annotations.NullMarked
@SuppressWarnings("requires-automatic") // The OTLP classes, for tests that collect traces.
module io.scheduleddb.testkit {
  requires transitive io.scheduleddb.api;
  requires transitive java.net.http;
  requires java.instrument;
  requires java.logging;
  requires jdk.httpserver;
  requires jakarta.json;
  requires static transitive org.jspecify;
  requires static com.google.protobuf;
  requires static io.opentelemetry.proto;
  requires static com.networknt.schema;
  requires static tools.jackson.databind;
  requires static tools.jackson.dataformat.yaml;
  requires static org.yaml.snakeyaml;

  exports io.scheduleddb.testkit.checker;
  exports io.scheduleddb.testkit.cluster;
  exports io.scheduleddb.testkit.fuzzing;
  exports io.scheduleddb.testkit.monitoring;
  exports io.scheduleddb.testkit.receiver;
  exports io.scheduleddb.testkit.releases;
  exports io.scheduleddb.testkit.simulation;
  exports io.scheduleddb.testkit.store;
  exports io.scheduleddb.testkit.trial;
}
