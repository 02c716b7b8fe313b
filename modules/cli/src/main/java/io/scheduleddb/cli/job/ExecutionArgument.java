package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;

/// Resolves the arguments `ID [TIME]` to one execution.
///
/// @param time the execution's scheduled time in RFC 3339
record ExecutionArgument(String job, String time) {
  static final String HELP =
      "job ID, and the scheduled time as another command printed it (default: that of an open"
          + " execution, or else of the last one)";

  /// Older executions need their exact time.
  private static final int MAX_SEARCHED = 1_000;

  static ExecutionArgument of(Invocation invocation) {
    List<String> words = invocation.arguments();
    String id = JobIds.of(words.getFirst());
    String time = String.join(" ", words.subList(1, words.size()));
    return new ExecutionArgument(
        id,
        time.isEmpty() ? ExplainCommand.defaultTime(id, invocation) : find(id, time, invocation));
  }

  static ExecutionArgument at(String id, String time, Invocation invocation) {
    return new ExecutionArgument(id, find(id, time, invocation));
  }

  /// Tables print times in the user's zone and without milliseconds, so such a time is looked up
  /// among the job's executions.
  private static String find(String id, String time, Invocation invocation) {
    String inJobZone = TimeArgument.ofJob(time, id, invocation);
    if (!TimeArgument.isLocal(time)) {
      return inJobZone;
    }
    List<Instant> meant =
        List.of(
            Instant.parse(inJobZone), Instant.parse(TimeArgument.inZoneOfUser(time, invocation)));
    SortedSet<Instant> found = new TreeSet<>();
    RequestUrl url = RequestUrl.of("executions").with("job", id).with("status", "all");
    invocation
        .server()
        .forEach(
            url,
            "executions",
            MAX_SEARCHED,
            execution -> {
              Instant at = JsonFields.instant(execution, "scheduled_at");
              if (at != null
                  && (meant.contains(at) || meant.contains(at.truncatedTo(ChronoUnit.SECONDS)))) {
                found.add(at);
              }
            });
    if (found.size() > 1) {
      throw CliException.usage(
          "\"%s\" matches several executions; specify one of %s".formatted(time, found));
    }
    return found.isEmpty() ? inJobZone : found.first().toString();
  }

  RequestUrl url() {
    return RequestUrl.of("jobs", job, "executions", time);
  }

  RequestUrl url(String action) {
    return RequestUrl.of("jobs", job, "executions", time, action);
  }
}
