package io.scheduleddb.client;

import io.scheduleddb.client.http.HttpResult;
import io.scheduleddb.client.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** A node's response to a successful request. */
public final class ApiResponse {
  private final HttpResult.Answer answer;

  ApiResponse(HttpResult.Answer answer) {
    this.answer = answer;
  }

  /** Returns the HTTP status, such as 200. */
  public int status() {
    return answer.status();
  }

  /** Returns whether an earlier attempt got no response and may have succeeded. */
  boolean followsLostResponse() {
    return answer.followsLostResponse();
  }

  /** Returns the first value of a header. The name is case-insensitive. */
  public Optional<String> header(String name) {
    return answer.headers().firstValue(name);
  }

  /** Returns the raw body. */
  public byte[] bytes() {
    return answer.body().clone();
  }

  /** Returns the body, decoded as UTF-8. */
  public String text() {
    return new String(answer.body(), StandardCharsets.UTF_8);
  }

  /**
   * Returns the body as a JSON object.
   *
   * @throws ApiException if the body is not a JSON object, which means that the response did not
   *     come from Scheduled-DB
   */
  public JsonObject json() {
    try {
      if (JsonReader.read(text()) instanceof Map<?, ?> fields) {
        return JsonObject.of(fields);
      }
    } catch (IllegalArgumentException e) {
      // Reported below as an unexpected response.
    }
    throw ApiException.unexpected(answer);
  }
}
