package io.scheduleddb.web.http;

import io.helidon.http.HeaderNames;
import io.helidon.webserver.CloseConnectionException;
import io.helidon.webserver.http.ServerResponse;
import io.scheduleddb.api.JsonBuffer;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.Consumer;

/// Streams a response body that is too large to hold in memory.
final class BodyStream {
  private static final System.Logger LOG = System.getLogger(BodyStream.class.getName());

  private BodyStream() {}

  /// Sends the body with chunked encoding. If writing fails, the connection closes without the
  /// final chunk, so the client can't mistake a truncated body for a complete one.
  static void send(ServerResponse response, Consumer<JsonBuffer> body) {
    try {
      OutputStream stream = response.outputStream();
      JsonBuffer out = new JsonBuffer(stream);
      body.accept(out);
      out.endLine().flush();
      stream.close();
    } catch (IOException | RuntimeException e) {
      LOG.log(System.Logger.Level.DEBUG, "a streamed response was aborted", e);
      throw new CloseConnectionException("the streamed response was aborted", e);
    }
  }

  /// Responds to a `HEAD` request with the body's length, which it finds by writing and discarding
  /// the body.
  static void measure(ServerResponse response, Consumer<JsonBuffer> body) {
    Counter counter = new Counter();
    JsonBuffer out = new JsonBuffer(counter);
    body.accept(out);
    out.endLine().flush();
    response.header(HeaderNames.CONTENT_LENGTH, Long.toString(counter.count));
    response.send();
  }

  private static final class Counter extends OutputStream {
    private long count;

    @Override
    public void write(int b) {
      count++;
    }

    @Override
    public void write(byte[] bytes, int from, int length) {
      count += length;
    }
  }
}
