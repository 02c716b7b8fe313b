/// The command-line client for a running server.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.cli {
  requires info.picocli;
  requires io.scheduleddb.api;
  requires io.scheduleddb.client;
  requires io.scheduleddb.outbox;
  requires jakarta.json;
  requires java.net.http;
  requires java.xml;
  requires jdk.httpserver;
  requires jdk.unsupported;
  requires org.postgresql.jdbc;
  requires org.snakeyaml.engine;
  requires static org.jspecify;

  exports io.scheduleddb.cli;
}
