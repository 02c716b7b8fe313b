/// The HTTP client for requests to other nodes.
@org.jspecify.annotations.NullMarked
module io.scheduleddb.link {
  requires transitive io.scheduleddb.api;
  requires jakarta.json;
  requires java.net.http;
  requires static org.jspecify;

  exports io.scheduleddb.link;
}
