/** The Java client for Scheduled-DB: creates and manages jobs, and verifies their calls. */
@org.jspecify.annotations.NullMarked
@SuppressWarnings("module") // The modules that use the internal packages are compiled later.
module io.scheduleddb.client {
  requires java.net.http;
  requires tools.jackson.core;
  requires static org.jspecify;

  exports io.scheduleddb.client;
  exports io.scheduleddb.client.http to
      io.scheduleddb.cli;
  exports io.scheduleddb.client.launch to
      io.scheduleddb.junit,
      io.scheduleddb.spring;
  exports io.scheduleddb.client.signature to
      io.scheduleddb.cli;
  exports io.scheduleddb.client.transaction to
      io.scheduleddb.spring;
}
