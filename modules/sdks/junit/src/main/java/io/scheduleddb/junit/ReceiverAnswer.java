package io.scheduleddb.junit;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The response of a {@link CallReceiver} to a call.
 *
 * @param status the HTTP status, such as 200
 * @param headers the response headers, such as {@code Retry-After}
 * @param body the response body, which may be empty
 */
public record ReceiverAnswer(int status, Map<String, String> headers, String body) {
  /** Copies the headers. */
  public ReceiverAnswer {
    headers = Map.copyOf(headers);
  }

  /** Creates a response without headers or body. */
  public static ReceiverAnswer of(int status) {
    return new ReceiverAnswer(status, Map.of(), "");
  }

  /** Returns a copy with an additional header. */
  public ReceiverAnswer header(String name, String value) {
    Map<String, String> more = new LinkedHashMap<>(headers);
    more.put(name, value);
    return new ReceiverAnswer(status, more, body);
  }

  /** Returns a copy with this body. */
  public ReceiverAnswer body(String text) {
    return new ReceiverAnswer(status, headers, text);
  }
}
