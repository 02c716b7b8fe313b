package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RefusedException;
import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.OutputFormat;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.TableColumn;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.List;
import picocli.CommandLine.Model.CommandSpec;

/// `namespaces` and its subcommands `list`, `get`, `set` and `delete`.
final class NamespaceCommands {
  private static final int CREATED = 201;

  private static final Listing NAMESPACES =
      new Listing(
          "namespaces",
          "name",
          List.of(
              TableColumn.field("NAME", "name"),
              TableColumn.of(
                  "STATUS", each -> JsonFields.isTrue(each, "deleting") ? "deleting" : "active"),
              TableColumn.field("JOBS", "jobs"),
              TableColumn.field("MAX-JOBS", "max_jobs"),
              TableColumn.of("CREATE-RATE", each -> Limits.rate(each, "create_rate")),
              TableColumn.of("CALL-RATE", each -> Limits.rate(each, "call_rate")),
              TableColumn.field("CONCURRENCY", "concurrency"),
              TableColumn.of("BYTES", each -> ByteSizes.format(each, "bytes")),
              TableColumn.of("MAX-BYTES", each -> ByteSizes.format(each, "max_bytes"))));

  /// The read-only fields of a namespace.
  private static final List<String> READ_ONLY_FIELDS =
      List.of(
          "name",
          "jobs",
          "bytes",
          "bytes_by_kind",
          "record_bytes",
          "deleting",
          "created_at",
          "updated_at");

  private NamespaceCommands() {}

  static CommandSpec command() {
    CommandSpec all =
        CommandBuilder.named("namespaces", "List and manage namespaces and their quotas.")
            .printing()
            .runsAgainstServer(NamespaceCommands::list);
    CommandBuilder.below(
        all,
        List.of(
            CommandBuilder.named("list", "List namespaces.")
                .printing()
                .runsAgainstServer(NamespaceCommands::list),
            CommandBuilder.named("get", "Show a namespace.")
                .arguments("NAME", "namespace name", 1, 1)
                .printing()
                .runsAgainstServer(NamespaceCommands::get),
            CommandBuilder.named(
                    "set", "Create a namespace or update its quotas. Omitted quotas are kept.")
                .alias("put")
                .arguments("NAME", "namespace name", 1, 1)
                .option("--max-jobs", "N", "maximum number of jobs, or none for no limit")
                .option("--max-bytes", "SIZE", "maximum stored data, such as 2GiB, or none")
                .option(
                    "--create-rate",
                    "N/DURATION",
                    "maximum job creation rate, such as 100/1s, or none")
                .option("--call-rate", "N/DURATION", "maximum call rate, such as 600/1m, or none")
                .option("--concurrency", "N", "maximum number of concurrent calls, or none")
                .examples(
                    "scheduled-db namespaces set billing --max-jobs 100000 --create-rate 100/1s")
                .runsAgainstServer(NamespaceCommands::set),
            NamespaceDeletion.command()));
    return all;
  }

  private static int list(Invocation invocation) {
    return invocation.list(
        NAMESPACES, RequestUrl.of("namespaces"), Long.MAX_VALUE, "No namespaces found.");
  }

  private static RequestUrl url(Invocation invocation) {
    return RequestUrl.of("namespaces", invocation.arguments().getFirst());
  }

  private static int get(Invocation invocation) {
    JsonObject namespace = invocation.server().get(url(invocation)).body();
    if (!invocation.format().isTable() && invocation.format() != OutputFormat.NAME) {
      ResultPrinter.document(invocation.format(), namespace, invocation.terminal().out());
      return 0;
    }
    try (ResultPrinter printer = invocation.printer(NAMESPACES)) {
      printer.add(namespace);
    }
    return 0;
  }

  private static int set(Invocation invocation) {
    JsonObjectBuilder limits =
        JsonDocuments.JSON.createObjectBuilder(
            JsonDocuments.without(stored(invocation), READ_ONLY_FIELDS));
    Limits.setNumber("--max-jobs", "max_jobs", limits, invocation);
    Limits.setSize("--max-bytes", "max_bytes", limits, invocation);
    Limits.setRate("--create-rate", "create_rate", limits, invocation);
    Limits.setRate("--call-rate", "call_rate", limits, invocation);
    Limits.setNumber("--concurrency", "concurrency", limits, invocation);
    int status = invocation.server().send("PUT", url(invocation), limits.build()).status();
    String done = status == CREATED ? " created" : " set";
    invocation.terminal().out().println("namespace/" + invocation.arguments().getFirst() + done);
    return 0;
  }

  /// Returns the stored namespace, so that limits that aren't set on the command line keep their
  /// values.
  private static JsonObject stored(Invocation invocation) {
    try {
      return invocation.server().get(url(invocation)).body();
    } catch (RefusedException e) {
      if (e.isNotFound()) {
        return JsonValue.EMPTY_JSON_OBJECT;
      }
      throw e;
    }
  }
}
