package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import java.util.ArrayList;
import java.util.List;

/// The options that say which jobs are meant, and what they are in a request.
public final class JobFilters {
  private static final List<String> NAMES =
      List.of(
          "--selector",
          "--status",
          "--queue",
          "--type",
          "--last-outcome",
          "--retrying",
          "--search");

  private JobFilters() {}

  static CommandBuilder on(CommandBuilder command) {
    return command
        .options("-l, --selector", "KEY=VALUE", "jobs with this label; several: with all of them")
        .option(
            "--status",
            "STATUS",
            "pending, in_progress, completed, failed, cancelled, timeout"
                + " or paused; several with commas")
        .option("--queue", "NAME", "jobs of this queue")
        .option("--type", "TYPE", "one_time or recurring")
        .option(
            "--last-outcome",
            "OUTCOME",
            "jobs whose last run ended like this: completed, failed, timeout, missed or unknown;"
                + " several with commas")
        .flag("--retrying", "jobs with a failed attempt that will be retried")
        .option("-q, --search", "TEXT", "jobs with this in their id, name or URL");
  }

  static boolean areIn(Invocation invocation) {
    return NAMES.stream().anyMatch(invocation::has);
  }

  static RequestUrl add(Invocation invocation, RequestUrl url) {
    return url.withAll("label", labels(invocation.options("--selector")))
        .with("status", invocation.option("--status"))
        .with("queue", invocation.option("--queue"))
        .with("type", invocation.option("--type"))
        .with("last_outcome", invocation.option("--last-outcome"))
        .with("retrying", invocation.has("--retrying") ? true : null)
        .with("q", invocation.option("--search"));
  }

  /// `key:value` for the `key=value,key=value` of the command line; a colon will do there as well.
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
