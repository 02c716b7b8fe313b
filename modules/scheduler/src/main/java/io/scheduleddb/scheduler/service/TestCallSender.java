package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallPreview;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.coordination.TestCallLimiter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Makes the call of a job that isn't stored. Thread-safe.
public final class TestCallSender {
  private static final Duration MAX_TIMEOUT = Duration.ofSeconds(30);
  private static final Queue.Rate MAX_RATE = new Queue.Rate(60, Duration.ofMinutes(1));

  private final JobStore.Reader reader;
  private final TestCallLimiter calls;
  private final InstantSource clock;

  /// For each namespace, the times at which its recent calls stop counting toward its rate.
  private final Map<NamespaceName, List<Instant>> recent = new HashMap<>();

  public TestCallSender(JobStore.Reader reader, CallSender callSender, InstantSource clock) {
    this.reader = reader;
    this.calls = new TestCallLimiter(callSender, "test calls");
    this.clock = clock;
  }

  ExecutionService.TestCall send(JobSpec spec) {
    if (!(spec.target() instanceof Target.Http http)) {
      throw JobAdmission.bad("/webhook_url", "is required for a test call");
    }
    if (reader.deliveryState() instanceof DeliveryState.Paused) {
      throw new ProblemException(
          Problem.Kind.CONFLICT, "all deliveries are paused, including test calls");
    }
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    NamespaceName namespace = spec.id().namespace();
    admit(namespace, rate(namespace), now);
    Duration timeout = http.timeout().compareTo(MAX_TIMEOUT) < 0 ? http.timeout() : MAX_TIMEOUT;
    Target.Http target =
        new Target.Http(
            http.url(),
            http.method(),
            http.headers(),
            http.payload(),
            http.body(),
            timeout,
            http.proof());
    CallSender.Delivery delivery =
        AttemptRequests.delivery(
            spec,
            target,
            spec.schedule() instanceof Schedule.After
                ? new ExecutionInputs(null, "[]")
                : ExecutionInputs.NONE,
            now,
            SlotEntry.Origin.TRIGGERED,
            1,
            0);
    Attempt.Result result = calls.call(namespace, delivery);
    return new ExecutionService.TestCall(
        delivery.executionId(), CallPreview.of(delivery, result.startedAt()), result);
  }

  /// Returns the namespace's `call_rate` if that is lower than [#MAX_RATE].
  private Queue.Rate rate(NamespaceName name) {
    Namespace namespace = reader.namespaces().namespace(name);
    Queue.Rate quota = namespace == null ? null : namespace.quota().callRate();
    return quota != null
            && quota
                    .period()
                    .dividedBy(quota.starts())
                    .compareTo(MAX_RATE.period().dividedBy(MAX_RATE.starts()))
                > 0
        ? quota
        : MAX_RATE;
  }

  private synchronized void admit(NamespaceName namespace, Queue.Rate rate, Instant now) {
    recent.values().forEach(times -> times.removeIf(time -> !time.isAfter(now)));
    recent.values().removeIf(List::isEmpty);
    List<Instant> times = recent.computeIfAbsent(namespace, _ -> new ArrayList<>());
    long limit = Math.min(rate.starts(), MAX_RATE.starts());
    Duration period = rate.period().dividedBy(rate.starts()).multipliedBy(limit);
    if (times.size() >= limit) {
      throw new ProblemException(
          Problem.limited(
              "too many test calls: a node allows this namespace %d per %s"
                  .formatted(limit, period),
              Duration.between(now, times.getFirst())));
    }
    times.add(now.plus(period));
  }
}
