package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;

/// The options that filter jobs, and their query parameters.
public final class JobFilters {
  private static final List<String> NAMES =
      List.of(
          "--selector",
          "--status",
          "--queue",
          "--type",
          "--last-outcome",
          "--health",
          "--retrying",
          "--after",
          "--parent",
          "--search",
          "--handler",
          "--payload-contains",
          "--contains");

  private JobFilters() {}

  static CommandBuilder on(CommandBuilder command) {
    command
        .options("-l, --selector", "KEY=VALUE", "filter by label; repeat to require several")
        .option(
            "--status",
            "STATUS",
            "filter by statuses, comma-separated: pending, in_progress, completed, failed,"
                + " cancelled, timeout, paused")
        .option("--queue", "NAME", "filter by queue")
        .option("--handler", "NAME", "filter by handler")
        .option("--type", "TYPE", "filter by type: one_time or recurring")
        .option(
            "--last-outcome",
            "OUTCOME",
            "filter by the outcome of the last execution, comma-separated: completed, failed,"
                + " timeout, missed, unknown")
        .option("--health", "HEALTH", "filter recurring and manual jobs: healthy or unhealthy")
        .flag("--retrying", "only jobs with a failed attempt that will be retried")
        .option("--after", "ID", "only jobs that depend directly on this job")
        .option("--parent", "EXECUTION-ID", "only the children of this execution")
        .option("-q, --search", "TEXT", "only jobs whose ID, name or URL contains this text")
        .option("--payload-contains", "TEXT", "only jobs whose payload contains this text")
        .option("--contains", "TEXT", "like --search, but also searches the handler and payload");
    return KeyFilters.on(command);
  }

  static boolean anyPresent(Invocation invocation) {
    return NAMES.stream().anyMatch(invocation::has) || KeyFilters.anyPresent(invocation);
  }

  static RequestUrl add(Invocation invocation, RequestUrl url) {
    return KeyFilters.add(invocation, url)
        .withAll("label", labels(invocation.options("--selector")))
        .with("status", invocation.option("--status"))
        .with("queue", invocation.option("--queue"))
        .with("type", invocation.option("--type"))
        .with("last_outcome", invocation.option("--last-outcome"))
        .with("health", invocation.option("--health"))
        .with("retrying", invocation.has("--retrying") ? true : null)
        .with("parent", invocation.option("--parent"))
        .with("after", invocation.option("--after"))
        .with("q", invocation.option("--search"))
        .with("handler", invocation.option("--handler"))
        .with("payload", invocation.option("--payload-contains"))
        .with("contains", invocation.option("--contains"));
  }

  /// Converts selectors such as `key=value,key=value` to the API's `key:value` form, which is also
  /// accepted as input.
  public static List<String> labels(List<String> selectors) {
    List<String> labels = new ArrayList<>();
    for (String selector : selectors) {
      for (String each : selector.split(",")) {
        int equals = each.indexOf('=');
        int colon = each.indexOf(':');
        if (equals < 1 && colon < 1) {
          throw CliException.usage("-l: \"" + each + "\" must be KEY=VALUE");
        }
        boolean colons = equals < 1 || (colon > 0 && colon < equals);
        int end = colons ? colon : equals;
        labels.add(each.substring(0, end) + ":" + each.substring(end + 1));
      }
    }
    return labels;
  }
}
