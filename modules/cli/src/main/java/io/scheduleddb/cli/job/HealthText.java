package io.scheduleddb.cli.job;

import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;
import java.time.Instant;

/// Describes a job's health. Each text is empty for a job that has none.
final class HealthText {
  private HealthText() {}

  /// Returns the reason for which the job is unhealthy, such as `no worker`.
  static String reason(JsonObject job) {
    return JsonFields.text(JsonFields.object(job, "health"), "reason").replace('_', ' ');
  }

  /// Returns the status, with the reason, start and detail of a problem.
  static String describe(JsonObject job, Terminal terminal) {
    JsonObject health = JsonFields.object(job, "health");
    Instant since = JsonFields.instant(health, "since");
    String detail = JsonFields.text(health, "detail");
    return JsonFields.text(health, "status")
        + (reason(job).isEmpty() ? "" : " (" + reason(job) + ")")
        + (since == null ? "" : " since " + TimeText.local(since, terminal.zone()))
        + (detail.isEmpty() ? "" : ": " + detail);
  }

  static String lastSuccess(JsonObject job, Terminal terminal) {
    return TimeText.local(
        JsonFields.instant(JsonFields.object(job, "health"), "last_success_at"), terminal.zone());
  }
}
