package io.scheduleddb.spring;

import io.scheduleddb.client.AbandonedHandler;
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

/**
 * Checks the starter's health, independently of the health API of a Spring Boot release.
 *
 * <p>Most problems affect all instances at once, so {@code DOWN} would make a load balancer remove
 * the whole application. They are therefore only details, unless the check is strict.
 */
final class StarterHealth {
  /**
   * For the cluster and for the database. The sum is below the timeout of a probe, which is one
   * second by default in Kubernetes.
   */
  private static final Duration TIME_LIMIT = Duration.ofMillis(300);

  private static final Duration STRICT_TIME_LIMIT = Duration.ofSeconds(1);

  private final ScheduledDbClient client;
  private final EmbeddedWorker worker;
  private final JobDeclarations declarations;
  private final HiddenMethods hidden;
  private final @Nullable OutboxProbe outbox;
  private final boolean isStrict;

  record Report(String status, Map<String, Object> details) {}

  StarterHealth(
      ScheduledDbClient client,
      EmbeddedWorker worker,
      JobDeclarations declarations,
      HiddenMethods hidden,
      @Nullable Outbox outbox,
      boolean isStrict) {
    this.client = client;
    this.worker = worker;
    this.declarations = declarations;
    this.hidden = hidden;
    this.outbox = outbox == null ? null : new OutboxProbe(outbox);
    this.isStrict = isStrict;
  }

  Report check() {
    List<String> problems = new ArrayList<>(hidden.problems());
    Map<String, Object> details = new LinkedHashMap<>();
    checkCluster(problems);
    worker.worker().ifPresent(running -> checkWorker(running, problems, details));
    checkJobs(declarations.latest(), problems, details);
    if (outbox != null) {
      checkOutbox(outbox, problems, details);
    }
    if (!problems.isEmpty()) {
      details.put("problems", problems);
    }
    // This concerns only this instance, and a restart repairs it.
    boolean isExhausted = worker.worker().filter(Worker::isExhausted).isPresent();
    return new Report(isExhausted || (isStrict && !problems.isEmpty()) ? "DOWN" : "UP", details);
  }

  private Duration timeLimit() {
    return isStrict ? STRICT_TIME_LIMIT : TIME_LIMIT;
  }

  /** Reads a job, which needs a leader and a valid API key, and works in any namespace. */
  private void checkCluster(List<String> problems) {
    try {
      client.jobs().find("health-check", RequestOption.timeLimit(timeLimit()));
    } catch (NoAnswerException e) {
      problems.add("cluster: " + e.getMessage());
    } catch (ApiException e) {
      // A key that may not read jobs is still valid.
      if (e.status() != 403) {
        problems.add("cluster: " + e.getMessage());
      }
    }
  }

  private static void checkWorker(
      Worker worker, List<String> problems, Map<String, Object> details) {
    details.put("runningHandlers", worker.running());
    List<AbandonedHandler> abandoned = worker.abandonedHandlers();
    details.put("abandonedHandlers", abandoned.size());
    abandoned.forEach(each ->
        problems.add(
            "job %s: the handler %s ignored its stop signal, and was abandoned at %s"
                .formatted(each.jobId(), each.handler(), each.since())));
    worker.pollFailure().ifPresent(e -> problems.add("polling: " + e.getMessage()));
  }

  private static void checkJobs(
      SyncResult jobs, List<String> problems, Map<String, Object> details) {
    details.put("jobsSynchronized", jobs.isSynchronized());
    jobs.rejected().forEach((id, problem) -> problems.add("job " + id + ": " + problem));
    if (!jobs.warnings().isEmpty()) {
      details.put("jobWarnings", jobs.warnings());
    }
    if (!jobs.obsolete().isEmpty()) {
      details.put("obsoleteJobs", jobs.obsolete());
    }
  }

  private void checkOutbox(OutboxProbe outbox, List<String> problems, Map<String, Object> details) {
    try {
      OutboxProbe.Reading reading = outbox.read(timeLimit());
      OutboxStatus status = reading.status();
      details.put("outboxPending", status.pending());
      details.put("outboxRejected", status.rejected());
      reading.failure().ifPresent(message -> problems.add("outbox: " + message));
      reading
          .oldestRejected()
          .forEach(row ->
              problems.add(
                  "outbox row " + row.id() + " for job " + row.jobId() + ": " + row.problem()));
    } catch (SQLException e) {
      problems.add("outbox: " + e.getMessage());
    }
  }
}
