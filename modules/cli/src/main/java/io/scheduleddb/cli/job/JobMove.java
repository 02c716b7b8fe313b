package io.scheduleddb.cli.job;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerResponse;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.Instant;

/// Reschedules a single one-time job.
final class JobMove {
  private JobMove() {}

  static void by(String text, String id, Invocation invocation) {
    boolean earlier = text.startsWith("-");
    Duration by = DurationParser.parse(earlier ? text.substring(1) : text);
    if (by == null) {
      throw CliException.usage("--by: \"" + text + "\" must be " + DurationParser.SHAPE);
    }
    ServerResponse job = invocation.server().get(RequestUrl.of("jobs", id));
    Instant due = JsonFields.instant(job.body(), "next_due");
    if (due == null || !isMovable(job.body(), due, invocation)) {
      throw RefusedException.conflict("only a one-time job that isn't due yet can be moved");
    }
    if (job.body().containsKey("child_key")) {
      throw RefusedException.conflict("a child job can't be moved");
    }
    if (invocation.has("--dry-run")) {
      return;
    }
    Instant moved = earlier ? due.minus(by) : due.plus(by);
    invocation
        .server()
        .send(
            "PATCH",
            RequestUrl.of("jobs", id),
            JsonDocuments.JSON.createObjectBuilder().add("timestamp", moved.toString()).build(),
            "If-Match",
            job.revision());
  }

  /// Returns whether the job can be moved. It can't if an execution is already due, because that
  /// execution would survive the move and the job would be delivered twice.
  private static boolean isMovable(JsonObject job, Instant due, Invocation invocation) {
    if (!JsonFields.text(job, "type").equals("one_time") || JsonFields.isTrue(job, "retrying")) {
      return false;
    }
    return switch (JsonFields.text(job, "status")) {
      case "paused" -> true;
      case "pending" -> due.isAfter(invocation.terminal().now());
      default -> false;
    };
  }
}
