package io.scheduleddb.client.http;

import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.http.HttpResponse.BodyHandler;
import java.net.http.HttpResponse.BodySubscribers;

/**
 * The body of a response.
 *
 * @param bytes the whole body, or an empty array if it is streamed
 * @param stream the body, whether or not it is streamed; the reader must close it
 */
public record ResponseBody(byte[] bytes, InputStream stream) {
  /**
   * Returns a handler for the response body. Error responses are never streamed, because their
   * bodies are needed to decide whether to retry.
   */
  static BodyHandler<ResponseBody> handler(boolean isStreamed) {
    return response ->
        isStreamed && response.statusCode() / 100 == 2
            ? BodySubscribers.mapping(
                BodySubscribers.ofInputStream(), stream -> new ResponseBody(new byte[0], stream))
            : BodySubscribers.mapping(BodySubscribers.ofByteArray(), ResponseBody::of);
  }

  static ResponseBody of(byte[] bytes) {
    return new ResponseBody(bytes, new ByteArrayInputStream(bytes));
  }
}
