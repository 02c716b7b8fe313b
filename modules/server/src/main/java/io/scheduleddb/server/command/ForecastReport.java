package io.scheduleddb.server.command;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import io.scheduleddb.scheduler.restore.RestoreForecast.Group;
import io.scheduleddb.scheduler.restore.RestoreForecast.Kind;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reports which calls a restored cluster will repeat.
final class ForecastReport {
  private static final List<Kind> DELIVERED =
      List.of(Kind.ONE_TIME, Kind.FIRE_ALL, Kind.FIRE_LAST, Kind.OPEN);

  private ForecastReport() {}

  static String of(RestoreForecast forecast) {
    long total = DELIVERED.stream().mapToLong(kind -> forecast.group(kind).count()).sum();
    String count = (forecast.group(Kind.FIRE_ALL).capped() ? "at least " : "") + total;
    StringBuilder text = new StringBuilder();
    Instant ranUntil = forecast.ranUntil();
    text.append(
        ranUntil == null
            ? "executions to be delivered again, under their old webhook-id: " + count + "\n"
            : "overdue executions to be delivered, as the old cluster stopped at %s: %s\n"
                .formatted(ranUntil, count));
    DELIVERED.forEach(kind -> text.append(line(kind, forecast.group(kind))));
    text.append(line(Kind.DOWNSTREAM, forecast.group(Kind.DOWNSTREAM)));
    String withheld =
        Stream.of(Kind.UNKNOWN, Kind.SKIPPED, Kind.MISSED, Kind.AT_MOST_ONCE, Kind.DEPENDENT)
            .map(kind -> line(kind, forecast.group(kind)))
            .collect(Collectors.joining());
    if (!withheld.isEmpty()) {
      text.append("overdue, but not to be delivered:\n").append(withheld);
    }
    if (ranUntil == null && total > 0) {
      text.append(
          "To record what the old cluster may have run as unknown instead, add --ran-until TIME.\n");
    } else if (forecast.group(Kind.UNKNOWN).count() > 0) {
      text.append(
          """
          To list the unknown ones, run this for each namespace:
            scheduled-db failures list --status unknown --error ran-until -n NAMESPACE
          """);
    }
    return text
        + "Jobs that were cancelled, deleted or changed after the backup run as backed up.\n";
  }

  private static String line(Kind kind, Group group) {
    if (group.count() == 0) {
      return "";
    }
    String label =
        switch (kind) {
          case ONE_TIME -> "one-time jobs";
          case FIRE_ALL -> "executions of recurring jobs with fire_all";
          case FIRE_LAST -> "executions of recurring jobs with fire_last";
          case OPEN -> "in flight, retrying or queued";
          case DOWNSTREAM ->
              "also their dependent jobs, of which one-time jobs get a new webhook-id";
          case UNKNOWN -> "executions that may have run, recorded as unknown";
          case SKIPPED ->
              "executions of their dependents, skipped until a redelivery (which gives one-time jobs a new webhook-id)";
          case MISSED -> "jobs whose misfire policy records them as missed";
          case AT_MOST_ONCE -> "at_most_once, recorded as unknown";
          case DEPENDENT -> "at_most_once dependent jobs, recorded as unknown if they may have run";
        };
    String examples = group.examples().stream().map(JobId::value).collect(Collectors.joining(", "));
    return "  %s: %d%s (such as %s)\n"
        .formatted(label, group.count(), group.capped() ? " or more" : "", examples);
  }
}
