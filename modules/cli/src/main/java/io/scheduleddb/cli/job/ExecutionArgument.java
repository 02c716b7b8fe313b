package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.Namespaces;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.invocation.TimeArgument;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Resolves the arguments `ID [TIME]` to one execution. `ID` is that of an execution or a job.
///
/// @param time the execution's scheduled time in RFC 3339
record ExecutionArgument(String job, String time) {
  static final String HELP =
      "execution ID; or job ID, and the scheduled time as another command printed it (default:"
          + " that of an open execution, or else of the last one)";

  /// Matches an execution ID: the namespace unless it is `default`, the job and the time.
  private static final Pattern ID = Pattern.compile("(?:([^%]+)%2F)?([^@]+)@(-?\\d{1,15})");

  /// Older executions need their exact time.
  private static final int MAX_SEARCHED = 1_000;

  static ExecutionArgument of(Invocation invocation) {
    List<String> words = invocation.arguments();
    if (isId(words.getFirst())) {
      if (words.size() > 1) {
        throw CliException.usage(
            "unexpected argument \"%s\": an execution ID includes the time"
                .formatted(words.get(1)));
      }
      return ofId(words.getFirst(), invocation);
    }
    String id = JobIds.of(words.getFirst());
    String time = String.join(" ", words.subList(1, words.size()));
    return new ExecutionArgument(
        id,
        time.isEmpty() ? ExplainCommand.defaultTime(id, invocation) : find(id, time, invocation));
  }

  /// @param time a scheduled time or an execution ID
  static ExecutionArgument at(String id, String time, Invocation invocation) {
    if (!isId(time)) {
      return new ExecutionArgument(id, find(id, time, invocation));
    }
    ExecutionArgument execution = ofId(time, invocation);
    if (!execution.job().equals(id)) {
      throw CliException.usage("\"%s\" is not an execution of job \"%s\"".formatted(time, id));
    }
    return execution;
  }

  /// Returns whether a word is meant as an execution ID. No job ID contains `@`.
  static boolean isId(String word) {
    return word.contains("@");
  }

  static ExecutionArgument ofId(String id, Invocation invocation) {
    Matcher parts = ID.matcher(id);
    if (!parts.matches()) {
      throw CliException.usage(
          "\"%s\" is not an execution ID, such as nightly@1767323046006".formatted(id));
    }
    String namespace = Objects.requireNonNullElse(parts.group(1), Namespaces.DEFAULT);
    if (!namespace.equals(invocation.settings().namespace())) {
      throw CliException.usage(
          "execution %s belongs to namespace \"%s\"; use -n %s"
              .formatted(id, namespace, namespace));
    }
    return new ExecutionArgument(
        JobIds.of(parts.group(2).replace("%2E", ".")),
        Instant.ofEpochMilli(Long.parseLong(parts.group(3))).toString());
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
