package io.scheduleddb.cli.job;

import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.cli.terminal.TimeText;
import jakarta.json.JsonObject;

/// Describes a job's pending retry.
final class PendingRetryText {
  private PendingRetryText() {}

  /// Returns the job's status, followed by "(retrying 3/14)" if attempt 3 of 14 is next, or by
  /// "(sleeping)".
  static String status(JsonObject job) {
    String status = JsonFields.text(job, "status");
    if (JsonFields.isTrue(job, "sleeping")) {
      return status + " (sleeping)";
    }
    return JsonFields.isTrue(job, "retrying")
        ? "%s (%s %d/%d)"
            .formatted(
                status,
                isHeld(job) ? "holding retry" : "retrying",
                nextAttempt(job),
                JsonFields.number(job, "attempts_limit"))
        : status;
  }

  /// Returns the number and time of the next attempt, or an empty string if there is none.
  static String describe(JsonObject job, Terminal terminal) {
    return JsonFields.isTrue(job, "retrying")
        ? "attempt %d of %d %s"
            .formatted(
                nextAttempt(job),
                JsonFields.number(job, "attempts_limit"),
                isHeld(job)
                    ? "is held until the job is resumed"
                    : "at "
                        + TimeText.local(
                            JsonFields.instant(job, "next_attempt_at"), terminal.zone()))
        : "";
  }

  /// Returns whether the job's pause holds its retry.
  static boolean isHeld(JsonObject job) {
    return JsonFields.text(job, "waiting_for").equals("job_paused");
  }

  private static long nextAttempt(JsonObject job) {
    return JsonFields.number(job, "attempts_made") + 1;
  }
}
