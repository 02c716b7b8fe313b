package io.scheduleddb.cli.job;

import io.scheduleddb.cli.connection.FieldError;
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

/// Creates several jobs for `jobs create`, at the rate that their namespace allows.
final class JobBatches {
  /// The maximum number of attempts for a batch whose outcome is unknown. This many attempts
  /// outlast a failover, which takes up to two seconds.
  private static final int MAX_ATTEMPTS = 4;

  private static final long RETRY_DELAY_NANOS = 1_000_000_000;
  private static final int LIMITED = 429;
  private static final int UNAVAILABLE = 503;
  private static final Listing RESULTS = new Listing("results", "id", List.of());

  private final Invocation invocation;
  private long existing;
  private long refused;

  private JobBatches(Invocation invocation) {
    this.invocation = invocation;
  }

  /// Creates the jobs and reports those that were rejected.
  static int create(List<BatchQueue.Item> jobs, Invocation invocation) {
    JobBatches batches = new JobBatches(invocation);
    Terminal terminal = invocation.terminal();
    if (invocation.has("--output")) {
      try (ResultPrinter printer = invocation.printer(RESULTS)) {
        batches.sendAll(jobs, printer::add);
      }
    } else {
      batches.sendAll(jobs, _ -> {});
      String done = invocation.has("--dry-run") ? " would be created" : " created";
      terminal
          .out()
          .println(CountText.of(jobs.size() - batches.existing - batches.refused, "job") + done);
    }
    if (batches.existing > 0) {
      terminal.say(CountText.of(batches.existing, "job") + " already existed");
    }
    if (batches.refused > 0) {
      terminal.say(CountText.of(batches.refused, "job") + " refused");
    }
    return batches.refused > 0 ? CliException.REFUSED : 0;
  }

  /// @param accepted receives the result of each accepted job
  private void sendAll(List<BatchQueue.Item> jobs, Consumer<JsonObject> accepted) {
    BatchQueue queue = new BatchQueue(jobs);
    boolean reported = false;
    while (!queue.isEmpty()) {
      String activity = invocation.has("--dry-run") ? "Checking jobs" : "Creating jobs";
      invocation.terminal().progress(activity, jobs.size() - queue.count(), jobs.size());
      List<BatchQueue.Item> batch = queue.next();
      List<BatchQueue.Item> throttled = new ArrayList<>();
      String limit = send(batch, accepted, throttled);
      boolean canContinue = queue.requeue(throttled, batch.size());
      if (throttled.isEmpty()) {
        continue;
      }
      if (!canContinue || limit.startsWith("max_bytes") || isFull()) {
        refused += queue.count();
        invocation.terminal().say(limit);
        return;
      }
      if (!reported) {
        reported = true;
        invocation.terminal().say(limit + ". Sending the remaining jobs at the allowed rate");
      }
      LockSupport.parkNanos(RETRY_DELAY_NANOS);
    }
  }

  /// Returns whether the namespace has reached `max_jobs`, in which case waiting won't help.
  private boolean isFull() {
    RequestUrl url = RequestUrl.of("namespaces", invocation.settings().namespace());
    JsonObject namespace = invocation.server().get(url).body();
    return namespace.containsKey("max_jobs")
        && JsonFields.number(namespace, "jobs") >= JsonFields.number(namespace, "max_jobs");
  }

  /// @param throttled receives the jobs that a namespace quota rejected
  /// @return the reason for those rejections, or an empty string if there were none
  private String send(
      List<BatchQueue.Item> batch, Consumer<JsonObject> accepted, List<BatchQueue.Item> throttled) {
    JsonObject response = send(batch.stream().map(BatchQueue.Item::job).toList());
    List<JsonObject> results = JsonFields.objects(response, "results");
    String limit = "";
    for (int i = 0; i < results.size(); i++) {
      JsonObject problem = JsonFields.object(results.get(i), "problem");
      if (JsonFields.number(results.get(i), "status") == LIMITED) {
        throttled.add(batch.get(i));
        limit = detail(problem);
      } else if (results.get(i).containsKey("problem")) {
        refused++;
        reportRejection(batch.get(i), problem);
      } else {
        accepted.accept(results.get(i));
      }
    }
    return limit;
  }

  /// Sends a batch. Retries reuse the idempotency key, so no job is created twice.
  private JsonObject send(List<JsonObject> batch) {
    ServerConnection server = invocation.server();
    var body = JsonDocuments.JSON.createArrayBuilder(batch).build();
    String key = UUID.randomUUID().toString();
    RequestUrl url =
        RequestUrl.of("jobs", "batch").with("dry_run", invocation.has("--dry-run") ? true : null);
    for (int attempt = 1; ; attempt++) {
      JsonObject response = server.send("POST", url, body, "Idempotency-Key", key).body();
      if (attempt == 1) {
        // Only the first response is counted: on a retry, "existing" would include the jobs that
        // the first attempt created.
        existing += JsonFields.number(response, "existing");
      }
      if (attempt == MAX_ATTEMPTS || !isUncertain(response)) {
        return response;
      }
      LockSupport.parkNanos(RETRY_DELAY_NANOS);
    }
  }

  private static boolean isUncertain(JsonObject response) {
    return JsonFields.objects(response, "results").stream()
        .anyMatch(result -> JsonFields.number(result, "status") == UNAVAILABLE);
  }

  private void reportRejection(BatchQueue.Item item, JsonObject problem) {
    String id = JsonFields.text(item.job(), "id");
    String pointer = FieldError.of(problem).stream().findFirst().map(JobBatches::field).orElse("");
    String position = item.source().positionOf(pointer);
    invocation
        .terminal()
        .say(
            position
                + (id.isEmpty() ? "" : ": job/" + id)
                + ": "
                + invocation.withOptionNames(detail(problem)));
  }

  private static String detail(JsonObject problem) {
    String detail =
        FieldError.of(problem).stream()
            .map(error -> new FieldError(field(error), error.detail()).text())
            .collect(Collectors.joining("; "));
    return detail.isEmpty()
        ? JsonFields.text(problem, "detail").replaceFirst("^/\\d+: ", "")
        : detail;
  }

  /// Returns the error's JSON pointer without the batch index, which means nothing to the user.
  private static String field(FieldError error) {
    return error.pointer().replaceFirst("^/\\d+", "");
  }
}
