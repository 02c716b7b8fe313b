package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;

/// Sends the request of `jobs retry` for one job, or its dry run.
final class RetryRequest {

  private RetryRequest() {}

  /// Returns whether the request ends a sleep instead of starting a retry.
  static boolean send(String id, Invocation invocation) {
    RequestUrl url =
        RequestUrl.of("jobs", id, "retry")
            .with("dry_run", invocation.has("--dry-run") ? true : null);
    try {
      return JsonFields.isTrue(
          invocation.server().send("POST", url, JsonValue.EMPTY_JSON_OBJECT).body(), "sleep_ended");
    } catch (RefusedException e) {
      if (!e.concerns("?dry_run")) {
        throw e;
      }
      return estimate(id, invocation);
    }
  }

  /// Estimates the result on a server whose route has no dry run.
  private static boolean estimate(String id, Invocation invocation) {
    invocation
        .server()
        .warn(
            "this is an estimate, because the server is older than release 1.4; the command ends the sleeps of any job without a pending retry");
    JsonObject job = invocation.server().get(RequestUrl.of("jobs", id)).body();
    boolean isRetrying = JsonFields.isTrue(job, "retrying");
    if (!isRetrying && !JsonFields.text(job, "waiting_for").equals("sleep")) {
      throw RefusedException.conflict("job \"" + id + "\" isn't waiting for a retry");
    }
    return !isRetrying;
  }
}
