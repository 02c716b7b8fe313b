package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;

/// Sends a request that pauses jobs and holds their retries.
final class PauseRequest {

  private PauseRequest() {}

  /// Returns the response. A server before release 1.4 pauses the jobs without holding retries.
  static JsonObject send(RequestUrl url, JsonObject body, Invocation invocation) {
    JsonObject holding =
        JsonDocuments.JSON.createObjectBuilder(body).add("hold_retries", true).build();
    try {
      return invocation.server().send("POST", url, holding).body();
    } catch (RefusedException e) {
      if (!e.concerns("/hold_retries")) {
        throw e;
      }
    }
    JsonObject response = invocation.server().send("POST", url, body).body();
    invocation
        .server()
        .warn("retries continue during this pause, because the server is older than release 1.4");
    return response;
  }
}
