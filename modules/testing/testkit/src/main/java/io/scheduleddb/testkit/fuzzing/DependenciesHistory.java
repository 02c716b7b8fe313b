package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schedule.AfterOutcome;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.testkit.model.PurgedSuccesses;
import io.scheduleddb.testkit.promises.DependentsFollow;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedNode;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A random dependency graph whose first job is one-time, recurring or manual. Jobs fail and are
/// redelivered while nodes fail. In half of the histories, users also pause, trigger, replace,
/// cancel and delete jobs, which allows only the weaker checks.
final class DependenciesHistory {
  private static final int STEPS = 30;
  private static final Duration DRAIN_TIME = Duration.ofSeconds(60);
  private static final String FIRST = "j0";

  /// More dependents than one log entry releases.
  private static final int FAN_OUT = 140;

  private final HistorySetup setup;
  private final Random random;
  private final SimulatedCluster cluster;
  private final SimulationTrace trace;
  private final boolean manual;
  private final boolean wide;
  private final List<String> ids = new ArrayList<>();
  private final Map<String, Schedule.After> dependencies = new HashMap<>();
  private final DependentsFollow promise = new DependentsFollow();
  private boolean disturbed;

  DependenciesHistory(HistorySetup setup) {
    this.setup = setup;
    random = setup.random;
    trace = setup.trace;
    disturbed = random.nextBoolean();
    manual = random.nextInt(4) == 0;
    wide = random.nextInt(12) == 0;
    cluster = setup.start(random.nextBoolean());
    cluster.receiver = (_, call) -> respond(call);
  }

  private SimulatedCallSender.Response respond(CallSender.Delivery call) {
    boolean success = random.nextInt(5) > 0;
    trace.note(cluster.now(), "call", call.job(), call.due(), success);
    Schedule.After after = dependencies.get(call.job().name());
    if (after != null && !disturbed) {
      promise.checkCall(call, after);
    }
    promise.responded(call, success);
    return new SimulatedCallSender.Response(success ? 200 : 400, millis(2_000));
  }

  void play() {
    createGraph();
    List<Job> graph = jobs();
    NodeFaults faults = new NodeFaults(cluster);
    for (int i = 0; i < STEPS; i++) {
      redeliverFailure(someJob());
      if (manual && random.nextInt(wide ? 15 : 4) == 0) {
        trigger(new JobId(FIRST));
      }
      if (disturbed) {
        disturb(someJob());
      }
      if (random.nextBoolean()) {
        faults.step();
      }
      cluster.advance(millis(2_000).plusMillis(1));
    }
    setup.operator().endFaults();
    cluster.advance(DRAIN_TIME);
    for (Job job : jobs()) {
      if (job.status() == JobStatus.PAUSED) {
        ask(services -> services.pauses().resume(job.id(), null, null, Precondition.none()));
      }
    }
    // The backlog of a wide graph takes a second per call at the lowest catch-up rate.
    int maxMinutes = wide ? 120 : 20;
    for (int minutes = 0; minutes < maxMinutes && (minutes == 0 || hasEntries()); minutes++) {
      cluster.advance(DRAIN_TIME);
    }
    JobStore.Reader store = Objects.requireNonNull(cluster.leader()).reader();
    if (!disturbed) {
      promise.checkOutcomes(graph, store, new PurgedSuccesses(cluster.committed()));
    }
    if (!wide && !setup.conditions.isEmpty()) {
      revive();
    }
    if (manual) {
      ask(services -> services.jobs().cancel(new JobId(FIRST), null, Precondition.none()));
      cluster.advance(Duration.ofSeconds(10));
    }
    setup.awaitExecutions();
    checkSettled(store);
  }

  /// Changes the finished graph in ways that its open jobs would have prevented, and runs it again.
  private void revive() {
    disturbed = true;
    for (int i = 0; i < 3; i++) {
      reschedule(someJob());
      cluster.advance(millis(1_000));
    }
    for (JobId id : List.of(someJob(), new JobId(FIRST))) {
      redeliverFailure(id);
      cluster.advance(millis(1_000));
      repeatRun(id);
    }
    cluster.advance(DRAIN_TIME);
  }

  private void checkSettled(JobStore.Reader store) {
    for (Job job : jobs()) {
      promise.checkSettled(job, store);
    }
    LeftoverCheck.checkEqual(cluster);
  }

  private boolean hasEntries() {
    return !Objects.requireNonNull(cluster.leader()).reader().slots(0, Long.MAX_VALUE, 1).isEmpty();
  }

  private List<Job> jobs() {
    return Objects.requireNonNull(cluster.leader())
        .reader()
        .jobs(JobFilter.ALL, 0, Integer.MAX_VALUE);
  }

  private void createGraph() {
    JobValues first = values(FIRST);
    if (manual) {
      first.set(JobSchema.MANUAL, true);
    } else if (random.nextInt(3) == 0 || setup.conditions.onceIn(3)) {
      first.set(JobSchema.DELAY, millis(8_000));
    } else {
      first.set(JobSchema.INTERVAL, new JobInterval.Exact(millis(5_000).plusSeconds(1)));
      first.set(JobSchema.MAX_OCCURRENCES, wide ? 2L : 6L);
      // Missed executions don't count, so under overload only an end date stops the schedule.
      first.set(JobSchema.LAST_DATE, SimulatedCluster.START.plusSeconds(90));
    }
    List<JobDraft> drafts =
        new ArrayList<>(List.of(new JobDraft(first, FIRST, null, NamespaceName.DEFAULT)));
    ids.add(FIRST);
    for (int i = 1, size = 4 + random.nextInt(6); i < size; i++) {
      drafts.add(dependent("j" + i, somePredecessors()));
      ids.add("j" + i);
    }
    if (wide) {
      List<String> leaves = IntStream.range(0, FAN_OUT).mapToObj(i -> "w" + i).toList();
      leaves.forEach(id -> drafts.add(dependent(id, List.of(FIRST))));
      drafts.add(dependent("join", leaves));
    }
    Collections.shuffle(drafts, random);
    while (cluster.leader() == null || jobs().isEmpty()) {
      ask(services -> services.jobs().createAll(drafts, null));
      cluster.advance(Duration.ofMillis(500));
    }
  }

  private List<String> somePredecessors() {
    return Stream.generate(() -> someJob().name()).limit(1 + random.nextInt(3)).distinct().toList();
  }

  private JobDraft dependent(String id, List<String> predecessors) {
    AfterOutcome outcome =
        random.nextBoolean() ? AfterOutcome.COMPLETED : AfterOutcome.values()[random.nextInt(4)];
    Duration delay = random.nextInt(4) == 0 ? millis(disturbed ? 12_000 : 2_000) : Duration.ZERO;
    dependencies.put(id, new Schedule.After(predecessors, outcome, delay, null));
    JobValues job =
        values(id)
            .set(JobSchema.AFTER, predecessors)
            .set(JobSchema.AFTER_OUTCOME, outcome)
            .set(JobSchema.DELAY, delay);
    return new JobDraft(job, id, null, NamespaceName.DEFAULT);
  }

  private JobValues values(String id) {
    JobValues job =
        new JobValues().set(JobSchema.ID, id).set(JobSchema.WEBHOOK_URL, "http://" + id + ".test/");
    Policies.Overlap[] policies = Policies.Overlap.values();
    job.set(
        JobSchema.OVERLAP_POLICY,
        disturbed
            ? policies[random.nextInt(policies.length)]
            : manual && !id.equals(FIRST) ? null : Policies.Overlap.ALLOW);
    job.set(
        JobSchema.DELIVERY,
        disturbed && random.nextInt(4) == 0 ? Policies.Guarantee.AT_MOST_ONCE : null);
    job.set(JobSchema.CONCURRENCY_KEY, !wide && random.nextInt(5) == 0 ? id : null);
    return setup.conditions.place(job);
  }

  private void redeliverFailure(JobId id) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      HistoryEntry.Filter failures =
          new HistoryEntry.Filter(Set.of(Outcome.FAILED), id, Map.of(), null, null);
      node.ask(services ->
          services.redeliveries().redeliver(failures, null, 2, RedeliveryOptions.because(null)));
    }
  }

  private void disturb(JobId id) {
    Precondition any = Precondition.none();
    int action = random.nextInt(24);
    trace.note(cluster.now(), "disturb", id, action);
    switch (action) {
      case 0 -> ask(services -> services.pauses().pause(id, null, null, null, any));
      case 1 -> ask(services -> services.pauses().pause(id, null, null, true, null, any));
      case 2, 3, 4, 5 -> ask(services -> services.pauses().resume(id, null, null, any));
      case 6, 7, 8 -> trigger(id);
      case 9 -> ask(services -> services.jobs().cancel(id, null, any));
      case 10 ->
          ask(services -> {
            services.jobs().delete(id, any);
            return id;
          });
      case 11, 12, 13, 14 -> {
        if (!id.name().equals(FIRST)) {
          // The server must reject the predecessors that would form a cycle.
          JobDraft other = dependent(id.name(), somePredecessors());
          ask(services -> services.jobs().replace(other, any));
        }
      }
      case 15, 16, 17 -> repeatRun(id);
      default -> {
        if (setup.conditions.onceIn(2)) {
          reschedule(id);
        }
      }
    }
  }

  /// Gives a job its own schedule, which may have another type than that of its dependents.
  private void reschedule(JobId id) {
    JobValues job = values(id.name());
    if (random.nextInt(3) == 0) {
      job.set(JobSchema.DELAY, millis(8_000));
    } else {
      job.set(JobSchema.INTERVAL, new JobInterval.Exact(Duration.ofSeconds(5)))
          .set(JobSchema.LAST_DATE, cluster.now().plusSeconds(40));
    }
    JobDraft draft = new JobDraft(job, null, null, NamespaceName.DEFAULT);
    ask(services -> services.jobs().replace(draft, Precondition.none()));
  }

  private void repeatRun(JobId id) {
    SimulatedNode leader = cluster.leader();
    Job job = leader == null ? null : leader.reader().job(id);
    if (leader != null && job != null) {
      List<Execution> newest = leader.reader().executions(job.number(), null, 3);
      if (!newest.isEmpty()) {
        Instant due = newest.getLast().due();
        promise.repeated(due);
        ask(services ->
            services
                .redeliveries()
                .redeliver(
                    id, due, new RedeliveryOptions(null, false, true), null, Precondition.none()));
      }
    }
  }

  private void trigger(JobId id) {
    ask(services -> services.jobs().trigger(id, null, null, "1", null, Precondition.none()));
  }

  private JobId someJob() {
    return new JobId(ids.get(random.nextInt(ids.size())));
  }

  private void ask(Function<Services, Object> request) {
    SimulatedNode node = cluster.someNode();
    if (node.isRunning() && !node.isFrozen()) {
      node.ask(request);
    }
  }

  private Duration millis(int below) {
    return Duration.ofMillis(random.nextInt(below));
  }
}
