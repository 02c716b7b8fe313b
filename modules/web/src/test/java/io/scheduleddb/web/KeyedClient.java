package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.service.CallSettings;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;

/// Sends requests with one API key. Bodies use `'` for `"`, and `` ` `` for an escaped `"`.
record KeyedClient(RunningServer server, String key) implements AutoCloseable {
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final WebOptions.Access ACCESS =
      new WebOptions.Access(
          RunningServer.TOKEN, Set.of(), AccessMode.REQUIRED, false, () -> List.of(ADMIN), null);

  /// Starts a server that requires keys, and returns its administrator.
  static KeyedClient administrator() {
    return administrator(CallSettings.NONE);
  }

  static KeyedClient administrator(CallSettings calls) {
    return new KeyedClient(RunningServer.guarded(ACCESS, calls), ADMIN);
  }

  /// Starts a server that allows this many client requests in flight.
  static KeyedClient administrator(int requests) {
    return new KeyedClient(RunningServer.guarded(ACCESS, requests), ADMIN);
  }

  /// Creates a key with the given fields besides its name.
  KeyedClient issue(String fields) {
    String issued = expect(201, "POST", "/keys", "{'name':'test'," + fields + "}").body();
    return new KeyedClient(server, issued.replaceFirst("(?s).*\"key\":\"(\\w+)\".*", "$1"));
  }

  String id() {
    return key.substring("sdb_".length(), key.lastIndexOf('_'));
  }

  /// Sends a request and asserts its status.
  HttpResponse<String> expect(int status, String method, String path, String body) {
    HttpResponse<String> response = send(method, path, body);
    assertEquals(status, response.statusCode(), method + " " + path + ": " + response.body());
    return response;
  }

  HttpResponse<String> send(String method, String path, String body) {
    HttpRequest.Builder request = server.request(path).header("Authorization", "Bearer " + key);
    if (!body.isEmpty()) {
      request.header(
          "Content-Type",
          method.equals("PATCH") ? "application/merge-patch+json" : "application/json");
    }
    String json = body.replace('\'', '"').replace("`", "\\\"");
    return server.send(
        request.method(
            method, body.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json)));
  }

  /// Sends a request and asserts its status and a part of its body.
  void expect(int status, String method, String path, String body, String part) {
    String response = expect(status, method, path, body).body();
    assertTrue(response.contains(part.replace('\'', '"')), response);
  }

  @Override
  public void close() {
    server.close();
  }
}
