package io.scheduleddb.web.endpoint.execution;

import io.helidon.http.Status;
import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.ExecutionDetails;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.ExecutionService.Snapshot;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.ExecutionIds;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.job.AttemptRequestWriter;
import io.scheduleddb.web.job.ControlForm;
import io.scheduleddb.web.job.ExecutionDetailsWriter;
import io.scheduleddb.web.job.ExecutionWriter;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.TimeParser;
import io.scheduleddb.web.resource.StepWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/// The endpoints of a single execution.
public final class ExecutionEndpoints {
  public static final Set<String> QUERY = Set.of("attempt", "wait", QueryParameters.CONSISTENCY);

  private static final int MAX_ATTEMPT = 9_999_999;

  /// Below the idle timeout of common proxies, which is 60 seconds.
  private static final Duration MAX_WAIT = Duration.ofSeconds(50);

  private static final Duration ABORT_WAIT = Duration.ofSeconds(2);
  private static final Duration TAKEOVER_POLL = Duration.ofMillis(250);
  private static final int MAX_TAKEOVER_POLLS = 20;
  private static final int MAX_CANCEL_TRIES = 3;

  private ExecutionEndpoints() {}

  public static ApiResponse get(ApiRequest exchange) {
    int attempt = exchange.query().count("attempt", 0, MAX_ATTEMPT);
    Snapshot snapshot = awaitOutcome(exchange, exchange.query().duration("wait", MAX_WAIT));
    ExecutionService executions = exchange.parts().services().executions();
    ExecutionService.AttemptRequest request = executions.request(snapshot, attempt);
    ExecutionDetails details = executions.details(snapshot, attempt, exchange.rights().binding());
    if (request == null
        && details.input() == null
        && attempt != 0
        && snapshot.execution().attempts().stream().noneMatch(it -> it.number() == attempt)) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "the execution has no attempt " + attempt);
    }
    String executionId =
        exchange.parts().scheduling().executionId(snapshot.id(), snapshot.execution().due());
    JsonBuffer out =
        new ExecutionDetailsWriter(snapshot, executionId, details, exchange.parts().calls())
            .open(new JsonBuffer());
    ParentLink parent = details.parent();
    if (parent != null) {
      StepWriter.write(
          parent, exchange.parts().scheduling().executionId(parent.id(), parent.due()), out);
    }
    if (request != null) {
      AttemptRequestWriter.write(request, out);
    }
    return ApiResponse.ok(out.close('}'));
  }

  /// Responds with 200 once the execution has ended, or with 202 if it stays open. An aborted call
  /// may still have succeeded, in which case the outcome isn't `cancelled`.
  public static ApiResponse cancel(ApiRequest exchange) {
    String reason = ControlForm.read(exchange.content().text(), "reason").reason;
    Instant due = scheduledTime(exchange);
    ExecutionService executions = exchange.parts().services().executions();
    Snapshot snapshot;
    boolean stopsLease;
    int tries = 0;
    do {
      stopsLease = executions.cancel(exchange.id(), due, reason, Precondition.none());
      // The holder of a lease learns of the cancellation only with its next heartbeat.
      snapshot = awaitOutcome(exchange, stopsLease ? Duration.ZERO : ABORT_WAIT);
      // A lease that began after the cancellation hasn't been asked to stop.
    } while (isLeased(snapshot) && !stopsLease && ++tries < MAX_CANCEL_TRIES);
    if (snapshot.open() != null && !isLeased(snapshot)) {
      snapshot = awaitTakeover(exchange);
    }
    return ApiResponse.json(
        snapshot.open() == null ? Status.OK_200 : Status.ACCEPTED_202,
        cancelled(exchange, snapshot).close('}'));
  }

  /// Returns an execution once a takeover has had time to end it. One that must keep its key stays
  /// open. Unlike the barrier, this wait frees the request's slot.
  private static Snapshot awaitTakeover(ApiRequest exchange) {
    for (int polls = 1; ; polls++) {
      boolean isOver = !exchange.parts().services().deliveries().deposedLeaderMayCall();
      Snapshot snapshot = awaitOutcome(exchange, TAKEOVER_POLL);
      if (snapshot.open() == null || isOver || polls == MAX_TAKEOVER_POLLS) {
        return snapshot;
      }
    }
  }

  private static boolean isLeased(Snapshot snapshot) {
    return snapshot.open() != null
        && snapshot.open().entry().state() == ExecutionState.Untimed.LEASED;
  }

  /// Writes a cancelled execution. Its attempts are omitted for a caller who may not read the
  /// history.
  private static JsonBuffer cancelled(ApiRequest exchange, Snapshot snapshot) {
    return open(
        exchange,
        exchange.rights().mayRead()
            ? snapshot
            : snapshot.with(snapshot.execution().with(List.of())));
  }

  /// Returns the execution as soon as it has finished, or else when the wait ends.
  private static Snapshot awaitOutcome(ApiRequest exchange, Duration wait) {
    long deadline = System.nanoTime() + wait.toNanos();
    ExecutionService executions = exchange.parts().services().executions();
    Instant due = scheduledTime(exchange);
    boolean mayWait = true;
    while (true) {
      Snapshot snapshot = executions.execution(exchange.id(), due, exchange.awaitConsistency());
      Duration left = Duration.ofNanos(deadline - System.nanoTime());
      if (snapshot.open() == null || !mayWait || !left.isPositive()) {
        return snapshot;
      }
      CompletableFuture<Void> change = executions.nextChange(snapshot);
      try {
        exchange.parts().replicator().expedite(change);
        mayWait = exchange.await(change, left);
      } finally {
        change.cancel(false);
      }
    }
  }

  private static JsonBuffer open(ApiRequest exchange, Snapshot snapshot) {
    String executionId =
        exchange.parts().scheduling().executionId(snapshot.id(), snapshot.execution().due());
    return ExecutionWriter.open(snapshot, executionId, new JsonBuffer());
  }

  /// Returns the scheduled time of the execution in the path, which has either that time or the
  /// execution's ID.
  static Instant scheduledTime(ApiRequest exchange) {
    JobId id = exchange.id();
    String name = exchange.names().get(1);
    boolean hasJob = exchange.endpoint().template().startsWith("/jobs/");
    int at = name.lastIndexOf('@');
    try {
      if (at < 0 && hasJob) {
        return TimeParser.instant(name);
      }
      Instant due = Instant.ofEpochMilli(Long.parseLong(name.substring(at + 1)));
      if (exchange.parts().scheduling().executionId(id, due).equals(ExecutionIds.canonical(name))) {
        return due;
      }
      if (at > 0) {
        requireNamespace(ExecutionIds.job(name), id.namespace());
      }
    } catch (InvalidFieldException | NumberFormatException e) {
      // Reported below.
    }
    throw new ProblemException(
        Problem.Kind.NOT_FOUND,
        hasJob
            ? "an execution of job \""
                + id
                + "\" must be identified by its scheduled_at or its execution_id"
            : "invalid execution ID: expected an execution_id such as " + ExecutionIds.EXAMPLE);
  }

  /// Only the path selects the namespace, because the request was authorized for that one.
  private static void requireNamespace(String job, NamespaceName requested) {
    int slash = job.indexOf('/');
    String own = slash < 0 ? NamespaceName.DEFAULT.value() : job.substring(0, slash);
    if (NamespaceName.isValid(own) && !own.equals(requested.value())) {
      throw new ProblemException(
          Problem.Kind.NOT_FOUND,
          "the execution ID belongs to namespace \"%s\", not \"%s\"; start the path with /namespaces/%s"
              .formatted(own, requested, own));
    }
  }
}
