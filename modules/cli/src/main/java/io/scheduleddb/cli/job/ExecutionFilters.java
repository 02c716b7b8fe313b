package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import java.util.List;
import java.util.stream.Stream;

/// The options that filter executions, and their query parameters.
public final class ExecutionFilters {
  /// An option whose value is passed on unchanged.
  private record Option(String name, String parameter, String label, String help) {}

  private static final List<Option> OPTIONS =
      List.of(
          new Option("--job", "job", "ID", "filter by job ID"),
          new Option("--queue", "queue", "NAME", "filter by queue"),
          new Option("--handler", "handler", "NAME", "filter by handler"),
          new Option(
              "--payload-contains",
              "payload",
              "TEXT",
              "only executions whose payload contains this text"),
          new Option(
              "--error",
              "error",
              "TEXT",
              "only executions whose error or reason contains this text"),
          new Option(
              "--error-type",
              "error_type",
              "TYPE",
              "filter by error types, such as timeout,lease_expired"),
          new Option(
              "--error-group",
              "error_group",
              "ID",
              "filter by a group that failures groups lists"));

  private ExecutionFilters() {}

  /// Adds the options, except those for the status and the period.
  public static CommandBuilder on(CommandBuilder command) {
    command.options(
        "-l, --selector", "KEY=VALUE", "filter by job label; repeat to require several");
    OPTIONS.forEach(option -> command.option(option.name, option.label, option.help));
    return KeyFilters.on(command);
  }

  static boolean anyPresent(Invocation invocation) {
    return invocation.has("--selector")
        || OPTIONS.stream().map(Option::name).anyMatch(invocation::has)
        || KeyFilters.anyPresent(invocation);
  }

  static RequestUrl add(Invocation invocation, RequestUrl url) {
    url.withAll("label", JobFilters.labels(invocation.options("--selector")));
    OPTIONS.forEach(option -> url.with(option.parameter, invocation.option(option.name)));
    return KeyFilters.add(invocation, url);
  }

  /// Returns the message for a search that has examined only the last attempt of each execution.
  static String noFailures(Invocation invocation) {
    return Stream.of("--error", "--error-type", "--error-group", "--worker")
            .anyMatch(invocation::has)
        ? "No failures found. Add --attempts to include the attempts that were retried."
        : "No failures found.";
  }
}
