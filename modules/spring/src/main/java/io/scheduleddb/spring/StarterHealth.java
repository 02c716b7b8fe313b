package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.RequestOption;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks the starter's health, independently of the health API of a Spring Boot release. */
final class StarterHealth {
  private static final Duration TIME_LIMIT = Duration.ofSeconds(1);

  private final ScheduledDbClient client;
  private final EmbeddedWorker worker;
  private final JobDeclarations declarations;
  private final @Nullable Outbox outbox;

  record Report(String status, Map<String, Object> details) {}

  StarterHealth(
      ScheduledDbClient client,
      EmbeddedWorker worker,
      JobDeclarations declarations,
      @Nullable Outbox outbox) {
    this.client = client;
    this.worker = worker;
    this.declarations = declarations;
    this.outbox = outbox;
  }

  Report check() {
    List<String> problems = new ArrayList<>();
    Map<String, Object> details = new LinkedHashMap<>();
    checkCluster(problems);
    worker.worker().ifPresent(running -> details.put("runningHandlers", running.running()));
    worker
        .worker()
        .flatMap(Worker::pollFailure)
        .ifPresent(e -> problems.add("polling: " + e.getMessage()));
    JobDeclarations.State state = declarations.state();
    details.put("jobsSynchronized", state.isSynchronized());
    state.problems().forEach((id, problem) -> problems.add("job " + id + ": " + problem));
    if (!state.obsolete().isEmpty()) {
      details.put("obsoleteJobs", state.obsolete());
    }
    if (outbox != null) {
      checkOutbox(outbox, problems, details);
    }
    if (!problems.isEmpty()) {
      details.put("problems", problems);
    }
    return new Report(problems.isEmpty() ? "UP" : "DOWN", details);
  }

  /** Reads a job, which needs a leader and a valid API key, and works in any namespace. */
  private void checkCluster(List<String> problems) {
    try {
      client.jobs().find("health-check", RequestOption.timeLimit(TIME_LIMIT));
    } catch (NoAnswerException e) {
      problems.add("cluster: " + e.getMessage());
    } catch (ApiException e) {
      // A key that may not read jobs is still valid.
      if (e.status() != 403) {
        problems.add("cluster: " + e.getMessage());
      }
    }
  }

  private static void checkOutbox(
      Outbox outbox, List<String> problems, Map<String, Object> details) {
    try {
      OutboxStatus status = outbox.status();
      details.put("outboxPending", status.pending());
      details.put("outboxRejected", status.rejected());
      outbox.failure().ifPresent(e -> problems.add("outbox: " + e.getMessage()));
      outbox
          .rejected(1)
          .forEach(row ->
              problems.add(
                  "outbox row " + row.id() + " for job " + row.jobId() + ": " + row.problem()));
    } catch (SQLException e) {
      problems.add("outbox: " + e.getMessage());
    }
  }
}
