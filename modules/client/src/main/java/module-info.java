/** The Java client for Scheduled-DB: creates and manages jobs, and verifies their calls. */
@org.jspecify.annotations.NullMarked
module io.scheduleddb.client {
  requires java.net.http;
  requires static org.jspecify;

  exports io.scheduleddb.client;
}
