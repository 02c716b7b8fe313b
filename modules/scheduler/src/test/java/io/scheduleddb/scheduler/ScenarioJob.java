package io.scheduleddb.scheduler;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.RedeliveryService;
import io.scheduleddb.api.service.Services;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// A job of a recorded scenario, and the operations of users and lease holders on it.
final class ScenarioJob {
  enum Kind {
    WEBHOOK,
    CALLBACK,
    WORKER
  }

  enum Operation {
    PAUSE,
    PAUSE_BRIEFLY,
    RESUME,
    CANCEL,
    CANCEL_EXECUTION,
    DELETE,
    TRIGGER,
    TRIGGER_REPLACING,
    TRIGGER_SKIPPING,
    REPLACE_PAYLOAD,
    REPLACE_TARGET,
    POSTPONE,
    DEBOUNCE,
    RETRY_NOW,
    REDELIVER,
    BACKFILL,
    PAUSE_QUEUE,
    RESUME_QUEUE
  }

  private static final Precondition ANY = Precondition.none();

  private final Simulation simulation;
  private final JobId id;
  private final boolean recurring;
  private final JobValues values = new JobValues();
  private Kind kind;
  private @Nullable String token;
  private Problem.@Nullable Kind refusal;

  /// Defines a job that is due in five seconds, and every ten seconds from then on if it recurs.
  ScenarioJob(Simulation simulation, String name, Kind kind, boolean recurring) {
    this.simulation = simulation;
    this.id = new JobId(name);
    this.kind = kind;
    this.recurring = recurring;
    set(JobSchema.ID, name).set(JobSchema.QUEUE, name).set(JobSchema.MAX_ATTEMPTS, 3L);
    set(JobSchema.INITIAL_BACKOFF, Duration.ofSeconds(8)).set(JobSchema.RETRY_JITTER, false);
    set(JobSchema.UNTIL_NEXT_EXECUTION, false);
    dueIn(5);
  }

  <T> ScenarioJob set(JobField<T> field, @Nullable T value) {
    values.set(field, value);
    return this;
  }

  ScenarioJob dueIn(int seconds) {
    Instant due = simulation.now().plusSeconds(seconds);
    set(JobSchema.DELAY, null).set(JobSchema.MAX_DELAY, null).set(JobSchema.AFTER, null);
    return recurring
        ? set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofSeconds(10)))
            .set(JobSchema.ANCHOR, due.minusSeconds(60))
        : set(JobSchema.TIMESTAMP, due);
  }

  ScenarioJob withoutSchedule() {
    return dueIn(0)
        .set(JobSchema.TIMESTAMP, null)
        .set(JobSchema.INTERVAL, null)
        .set(JobSchema.ANCHOR, null);
  }

  /// Creates or replaces the job, and returns whether that was accepted.
  boolean put() {
    set(JobSchema.HANDLER, kind == Kind.WORKER ? "run" : null);
    set(JobSchema.WEBHOOK_URL, kind == Kind.WORKER ? null : "http://" + id.value() + ".test/");
    set(JobSchema.COMPLETION, kind == Kind.CALLBACK ? Target.Completion.CALLBACK : null);
    JobDraft draft = new JobDraft(values.copy(), null, null, NamespaceName.DEFAULT);
    return request(services -> services.jobs().replace(draft, ANY));
  }

  /// Replaces one field of the job, unless that is refused.
  <T> void change(JobField<T> field, @Nullable T value) {
    T before = values.get(field);
    if (!set(field, value).put()) {
      set(field, before);
    }
  }

  /// Performs an operation, and returns why it was refused, or null.
  Problem.@Nullable Kind perform(Operation operation) {
    refusal = null;
    Instant now = simulation.now();
    switch (operation) {
      case PAUSE -> request(it -> it.pauses().pause(id, null, null, "paused", ANY));
      case PAUSE_BRIEFLY ->
          request(it -> it.pauses().pause(id, now.plusSeconds(12), null, null, ANY));
      case RESUME -> request(it -> it.pauses().resume(id, null, null, ANY));
      case CANCEL -> request(it -> it.jobs().cancel(id, "cancelled", ANY));
      case CANCEL_EXECUTION -> request(it -> it.executions().cancel(id, oldestOpen(), null, ANY));
      case DELETE -> request(it -> it.jobs().delete(id, ANY));
      case TRIGGER -> trigger(null);
      case TRIGGER_REPLACING -> trigger(Policies.Overlap.REPLACE);
      case TRIGGER_SKIPPING -> trigger(Policies.Overlap.SKIP);
      case REPLACE_PAYLOAD -> set(JobSchema.PAYLOAD, Long.toString(now.getEpochSecond())).put();
      case REPLACE_TARGET -> {
        kind = kind == Kind.WORKER ? Kind.WEBHOOK : Kind.WORKER;
        put();
      }
      case POSTPONE -> dueIn(7).put();
      case DEBOUNCE ->
          withoutSchedule()
              .set(JobSchema.DELAY, Duration.ofSeconds(5))
              .set(JobSchema.MAX_DELAY, Duration.ofSeconds(8))
              .put();
      case RETRY_NOW -> request(it -> it.deliveries().retryNow(id, null, ANY));
      case REDELIVER ->
          request(it ->
              it.redeliveries()
                  .redeliver(id, newestRecorded(), RedeliveryOptions.because(null), null, ANY));
      case BACKFILL -> {
        var range = new RedeliveryService.Backfill(now.minusSeconds(25), now, null, true, null);
        request(it -> it.redeliveries().backfill(id, range, ANY));
      }
      case PAUSE_QUEUE -> request(it -> it.queues().pause(queue(), null));
      case RESUME_QUEUE -> request(it -> it.queues().resume(queue()));
    }
    return refusal;
  }

  void pauseLettingRetriesContinue() {
    request(it -> it.pauses().pause(id, null, null, false, null, ANY));
  }

  void pauseHoldingRetries() {
    request(it -> it.pauses().pause(id, null, null, true, null, ANY));
  }

  void trigger(Policies.@Nullable Overlap overlap) {
    request(it -> it.jobs().trigger(id, overlap, null, null, ANY));
  }

  /// Takes a lease as a worker, or notes the token of the newest callback.
  void lease() {
    if (kind == Kind.WORKER) {
      LeaseRequest poll = new LeaseRequest(queue(), List.of("run"), "w1", 1, null);
      request(it -> it.leases().lease(poll).forEach(lease -> token = lease.token()));
      return;
    }
    for (CallSender.Delivery call : simulation.deliveries()) {
      if (call.job().equals(id) && call.callback() != null) {
        token = call.callback().url().substring("/leases/".length());
      }
    }
  }

  /// Reports on the newest lease, if there is one.
  void report(LeaseReport.Action action) {
    if (token != null) {
      request(it -> it.leases().report(List.of(new LeaseReport(token, action))));
    }
  }

  private String queue() {
    return values.get(JobSchema.QUEUE, id.value());
  }

  private Instant oldestOpen() {
    return simulation.store().reader().entries(number()).stream()
        .map(SlotEntry::due)
        .findFirst()
        .orElse(simulation.now());
  }

  private Instant newestRecorded() {
    return simulation.store().reader().executions(number(), null, 1).stream()
        .map(Execution::due)
        .findFirst()
        .orElseGet(this::oldestOpen);
  }

  private long number() {
    Job job = simulation.store().reader().job(id);
    return job == null ? 0 : job.number();
  }

  private boolean request(Consumer<Services> request) {
    try {
      return simulation.askServices(services -> {
        request.accept(services);
        return true;
      });
    } catch (ProblemException e) {
      refusal = e.problem().kind();
      return false;
    }
  }
}
