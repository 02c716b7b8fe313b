package io.scheduleddb.client;

import io.scheduleddb.client.http.HttpResult;
import io.scheduleddb.client.json.JsonReader;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;

/** A node's response to a successful request. */
public final class ApiResponse {
  private final HttpResult.Response response;

  ApiResponse(HttpResult.Response response) {
    this.response = response;
  }

  /** Returns the HTTP status, such as 200. */
  public int status() {
    return response.status();
  }

  /** Returns whether an earlier attempt got no response and may have succeeded. */
  boolean followsLostResponse() {
    return response.followsLostResponse();
  }

  /** Returns the first value of a header. The name is case-insensitive. */
  public Optional<String> header(String name) {
    return response.headers().firstValue(name);
  }

  /** Returns the raw body. */
  public byte[] bytes() {
    return response.body().clone();
  }

  /** Returns the body, decoded as UTF-8. */
  public String text() {
    return new String(response.body(), StandardCharsets.UTF_8);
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
    throw ApiException.unexpected(response);
  }
}
