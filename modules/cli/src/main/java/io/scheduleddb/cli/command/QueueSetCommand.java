package io.scheduleddb.cli.command;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.invocation.CommandBuilder;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/// `queues set`, which changes the limits of a queue, or those of one of its keys.
final class QueueSetCommand {
  /// With `--key`, these could be taken for settings of that key.
  private static final List<String> QUEUE_OPTIONS =
      List.of(
          "--concurrency",
          "--rate",
          "--burst",
          "--key-backoff",
          "--order",
          "--strict-priority",
          "--keep-completed");

  private static final String KEY_OPTIONS = "--key-concurrency, --key-rate or --key-burst";

  private QueueSetCommand() {}

  static CommandSpec command() {
    return CommandBuilder.named("set", "Set a queue's limits. Omitted limits are kept.")
        .arguments("NAME", "queue name", 1, 1)
        .option("--concurrency", "N", "maximum number of concurrent calls, or none for no limit")
        .option("--rate", "N/DURATION", "maximum call rate, such as 600/1m, or none")
        .option("--burst", "N", "calls that an idle queue can start at once under --rate, or none")
        .option(
            "--key-concurrency",
            "N",
            "maximum concurrent calls per concurrency_key (default: 1; if fair, 0 for no limit)")
        .option("--key-rate", "N/DURATION", "maximum call rate per concurrency_key, or none")
        .option("--key-burst", "N", "like --burst, for --key-rate")
        .option(
            "--key-backoff",
            "MODE",
            "hold or release a key between attempts (default: hold if its limit is 1), or none")
        .option(
            "--key",
            "KEY",
            "set the three limits per key for only this concurrency_key; none removes an override")
        .option("--order", "ORDER", "oldest (default), or fair to serve concurrency keys in turn")
        .option("--strict-priority", "true|false", "whether a higher priority always starts first")
        .option(
            "--keep-completed",
            "DURATION",
            "how long successful jobs are kept, or none for the cluster's retention")
        .examples(
            "scheduled-db queues set mail --concurrency 10 --rate 600/1m",
            "scheduled-db queues set crm --order fair --key-concurrency 2 --key-rate 5/s",
            "scheduled-db queues set crm --key acme --key-concurrency 20 --key-rate 50/s")
        .runsAgainstServer(QueueSetCommand::run);
  }

  private static int run(Invocation invocation) {
    String name = invocation.arguments().getFirst();
    RequestUrl url = RequestUrl.of("queues", name);
    String key = invocation.option("--key");
    String result = key == null ? setQueue(url, invocation) : setKey(key, url, invocation);
    invocation.terminal().show("queue/" + name + " " + result);
    return 0;
  }

  private static String setQueue(RequestUrl url, Invocation invocation) {
    JsonObjectBuilder queue = JsonDocuments.JSON.createObjectBuilder();
    Limits.setText("--order", "order", queue, invocation);
    Limits.setBoolean("--strict-priority", "strict_priority", queue, invocation);
    Limits.setText("--keep-completed", "keep_completed", queue, invocation);
    Limits.setNumber("--concurrency", "concurrency", queue, invocation);
    if ("0".equals(invocation.option("--key-concurrency"))) {
      queue.add("key_concurrency", 0);
    } else {
      Limits.setNumber("--key-concurrency", "key_concurrency", queue, invocation);
    }
    Limits.setText("--key-backoff", "key_backoff", queue, invocation);
    Predicate<String> isSet = field -> invocation.server().get(url).body().containsKey(field);
    Limits.patchRate("--rate", "--burst", "rate", isSet, queue, invocation);
    Limits.patchRate("--key-rate", "--key-burst", "key_rate", isSet, queue, invocation);
    JsonObject patch = queue.build();
    invocation.server().send("PATCH", url, patch);
    if (patch.isEmpty()) {
      invocation
          .terminal()
          .say("Warning: no limit was changed; name one, such as --concurrency 10");
    }
    return "set";
  }

  private static String setKey(String key, RequestUrl url, Invocation invocation) {
    for (String option : QUEUE_OPTIONS) {
      if (invocation.has(option)) {
        throw CliException.usage(
            "%s applies to the whole queue, so set it without --key; for one key, use %s"
                .formatted(option, KEY_OPTIONS));
      }
    }
    if (Stream.of("--key-concurrency", "--key-rate", "--key-burst").noneMatch(invocation::has)) {
      throw CliException.usage("--key needs a limit: " + KEY_OPTIONS);
    }
    JsonObjectBuilder limits = JsonDocuments.JSON.createObjectBuilder();
    Limits.setNumber("--key-concurrency", "concurrency", limits, invocation);
    Predicate<String> isSet =
        field -> KeyOverrideText.of(invocation.server().get(url).body(), key).containsKey(field);
    Limits.patchRate("--key-rate", "--key-burst", "rate", isSet, limits, invocation);
    JsonObject patch =
        JsonDocuments.JSON
            .createObjectBuilder()
            .add(KeyOverrideText.FIELD, JsonDocuments.JSON.createObjectBuilder().add(key, limits))
            .build();
    JsonObject queue = invocation.server().send("PATCH", url, patch).body();
    return "set; " + KeyOverrideText.describe(queue, key);
  }
}
