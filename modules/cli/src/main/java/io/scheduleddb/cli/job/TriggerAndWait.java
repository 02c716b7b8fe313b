package io.scheduleddb.cli.job;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The option `--wait` of `jobs trigger`.
final class TriggerAndWait {
  /// The exit code if the execution was attempted and didn't complete.
  private static final int FAILED = 2;

  /// The exit code if it was skipped, missed or cancelled.
  private static final int NOT_RUN = 3;

  /// The exit code if it is still open when `--wait-timeout` ends.
  private static final int STILL_OPEN = 4;

  private static final Duration LONGEST_POLL = Duration.ofSeconds(10);

  /// A node that is stopping responds without waiting.
  private static final Duration POLL_PAUSE = Duration.ofMillis(100);

  private final Invocation invocation;
  private final @Nullable Duration timeout;

  TriggerAndWait(Invocation invocation) {
    this.invocation = invocation;
    String text = invocation.option("--wait-timeout");
    timeout = text == null ? null : DurationParser.parse(text);
    if (text != null && (timeout == null || timeout.isNegative())) {
      throw CliException.usage("--wait-timeout: \"" + text + "\" must be a duration, such as 10m");
    }
  }

  /// Waits for the execution that a trigger has returned, prints its outcome, and returns the exit
  /// code.
  int await(String id, JsonObject triggered) {
    String time = JsonFields.text(triggered, "scheduled_at");
    long start = System.nanoTime();
    while (true) {
      JsonObject execution =
          OutageRetries.read(
              invocation.terminal(),
              timeLeft(start, OutageRetries.MAX_OUTAGE),
              () -> poll(id, time, timeLeft(start, LONGEST_POLL)));
      if (execution.containsKey("outcome")) {
        return report(id, execution);
      }
      if (timeLeft(start, LONGEST_POLL).isZero()) {
        invocation.terminal().say("job/" + id + " is still " + JsonFields.text(execution, "state"));
        return STILL_OPEN;
      }
      OutageRetries.pause(POLL_PAUSE);
    }
  }

  private Duration timeLeft(long start, Duration atMost) {
    Duration left = timeout == null ? atMost : timeout.minusNanos(System.nanoTime() - start);
    return left.isNegative() ? Duration.ZERO : Collections.min(List.of(left, atMost));
  }

  private JsonObject poll(String id, String time, Duration wait) {
    RequestUrl url = RequestUrl.of("jobs", id, "executions", time);
    return invocation.server().get(url.with("wait", wait.toMillis() + "ms")).body();
  }

  private int report(String id, JsonObject execution) {
    String outcome = JsonFields.text(execution, "outcome");
    List<JsonObject> attempts = JsonFields.objects(execution, "attempts");
    String reason = JsonFields.text(execution, "reason");
    String detail =
        outcome.equals("completed")
            ? ""
            : attempts.isEmpty() || outcome.equals("cancelled")
                ? reason
                : AttemptText.summary(attempts.getLast());
    invocation
        .terminal()
        .show("job/" + id + " " + outcome + (detail.isEmpty() ? "" : ": " + detail));
    return switch (outcome) {
      case "completed" -> 0;
      case "skipped", "missed", "cancelled" -> NOT_RUN;
      default -> FAILED;
    };
  }
}
