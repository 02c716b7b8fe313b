package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.RequestUrl;
import io.scheduleddb.cli.connection.ServerConnection;
import io.scheduleddb.cli.invocation.Invocation;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.CountText;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.JsonFields;
import io.scheduleddb.cli.terminal.Listing;
import io.scheduleddb.cli.terminal.ResultPrinter;
import io.scheduleddb.cli.terminal.Terminal;
import jakarta.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// `jobs create` with several jobs, at the pace that their namespace allows.
final class JobBatches {
  /// Tries of a batch of which a part is uncertain: a new leader is there within two seconds.
  private static final int TRIES = 4;

  private static final long PAUSE_NANOS = 1_000_000_000;
  private static final int LIMITED = 429;
  private static final int UNAVAILABLE = 503;
  private static final Listing RESULTS = new Listing("results", "id", List.of());

  private final Invocation invocation;
  private long existing;
  private long refused;

  private JobBatches(Invocation invocation) {
    this.invocation = invocation;
  }

  /// Creates the jobs, and tells which were refused.
  static int create(List<JsonObject> jobs, Invocation invocation) {
    JobBatches batches = new JobBatches(invocation);
    Terminal terminal = invocation.terminal();
    if (invocation.has("--output")) {
      try (ResultPrinter printer = invocation.printer(RESULTS)) {
        batches.send(jobs, printer::add);
      }
    } else {
      batches.send(jobs, _ -> {});
      String done = invocation.has("--dry-run") ? " would be created" : " created";
      terminal
          .out()
          .println(CountText.of(jobs.size() - batches.existing - batches.refused, "job") + done);
    }
    if (batches.existing > 0) {
      terminal.say(CountText.of(batches.existing, "job") + " there already");
    }
    if (batches.refused > 0) {
      terminal.say(CountText.of(batches.refused, "job") + " refused");
    }
    return batches.refused > 0 ? CliException.REFUSED : 0;
  }

  /// @param taken gets what the server says of each job that it took
  private void send(List<JsonObject> jobs, Consumer<JsonObject> taken) {
    BatchQueue queue = new BatchQueue(jobs);
    boolean told = false;
    while (!queue.isEmpty()) {
      List<BatchQueue.Item> batch = queue.next();
      List<BatchQueue.Item> early = new ArrayList<>();
      String limit = send(batch, taken, early);
      boolean goesOn = queue.putBack(early, batch.size());
      if (early.isEmpty()) {
        continue;
      }
      if (!goesOn || limit.startsWith("max_bytes") || isFull()) {
        refused += queue.count();
        invocation.terminal().say(limit);
        return;
      }
      if (!told) {
        told = true;
        invocation.terminal().say(limit + ". The others follow as it allows");
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  /// Whether the namespace has as many jobs as it may have: that doesn't change by waiting.
  private boolean isFull() {
    RequestUrl url = RequestUrl.of("namespaces", invocation.settings().namespace());
    JsonObject namespace = invocation.server().get(url).body();
    return namespace.containsKey("max_jobs")
        && JsonFields.number(namespace, "jobs") >= JsonFields.number(namespace, "max_jobs");
  }

  /// @param early gets the jobs that the namespace doesn't take yet
  /// @return why that is; empty when there are none
  private String send(
      List<BatchQueue.Item> batch, Consumer<JsonObject> taken, List<BatchQueue.Item> early) {
    JsonObject answer = send(batch.stream().map(BatchQueue.Item::job).toList());
    List<JsonObject> results = JsonFields.objects(answer, "results");
    String limit = "";
    for (int i = 0; i < results.size(); i++) {
      JsonObject problem = JsonFields.object(results.get(i), "problem");
      if (JsonFields.number(results.get(i), "status") == LIMITED) {
        early.add(batch.get(i));
        limit = detail(problem);
      } else if (results.get(i).containsKey("problem")) {
        refused++;
        tell(batch.get(i), problem);
      } else {
        taken.accept(results.get(i));
      }
    }
    return limit;
  }

  /// The same key each time: what is stored already isn't stored again.
  private JsonObject send(List<JsonObject> batch) {
    ServerConnection server = invocation.server();
    var body = JsonDocuments.JSON.createArrayBuilder(batch).build();
    String key = UUID.randomUUID().toString();
    RequestUrl url =
        RequestUrl.of("jobs", "batch").with("dry_run", invocation.has("--dry-run") ? true : null);
    for (int tries = 1; ; tries++) {
      JsonObject answer = server.send("POST", url, body, "Idempotency-Key", key).body();
      if (tries == 1) {
        // Later on, those that the first try has created are among them.
        existing += JsonFields.number(answer, "existing");
      }
      if (tries == TRIES || !isUncertain(answer)) {
        return answer;
      }
      LockSupport.parkNanos(PAUSE_NANOS);
    }
  }

  private static boolean isUncertain(JsonObject answer) {
    return JsonFields.objects(answer, "results").stream()
        .anyMatch(result -> JsonFields.number(result, "status") == UNAVAILABLE);
  }

  private void tell(BatchQueue.Item item, JsonObject problem) {
    String id = JsonFields.text(item.job(), "id");
    invocation
        .terminal()
        .say((id.isEmpty() ? "job " + item.number() : "job/" + id) + ": " + detail(problem));
  }

  private static String detail(JsonObject problem) {
    String detail =
        JsonFields.objects(problem, "errors").stream()
            .map(error -> field(error) + JsonFields.text(error, "detail"))
            .collect(Collectors.joining("; "));
    return detail.isEmpty()
        ? JsonFields.text(problem, "detail").replaceFirst("^/\\d+: ", "")
        : detail;
  }

  /// The pointer without the index in the batch, which says nothing to the user.
  private static String field(JsonObject error) {
    String field = JsonFields.text(error, "pointer").replaceFirst("^/\\d+", "");
    return field.isEmpty() ? "" : field + " ";
  }
}
