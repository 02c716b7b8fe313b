package io.scheduleddb.scheduler.simulation;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseRequest;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.JobSimulation;
import io.scheduleddb.api.service.JobSimulation.End;
import io.scheduleddb.api.service.JobSimulation.Outage;
import io.scheduleddb.api.service.JobSimulation.SimulatedExecution;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.Slots;
import io.scheduleddb.scheduler.dispatch.Dispatcher;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.service.CommandClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Runs a real [Scheduler] with a clock that jumps from event to event, a private log and a
/// scripted receiver. Confined to one thread.
final class SimulationRun {
  /// The maximum number of simulated executions. Each one takes a few milliseconds and adds up to a
  /// kilobyte to the response.
  static final int MAX_EXECUTIONS = 1_000;

  static final int MAX_CALLS = 3_000;

  /// When the clock skips idle time, it stops at the duration [#BEFORE_SLOT] before the start of a
  /// slot, so that the scheduler can request the slot's grant. It stops again at [#BEFORE_START]
  /// before an entry's start time, so that the scheduler can read the entry.
  private static final Duration BEFORE_SLOT = Duration.ofSeconds(4);

  private static final Duration BEFORE_START = Duration.ofSeconds(2);

  private final SchedulerOptions options;
  private final JobStore store;
  private final JobSimulation.Script script;
  private final BooleanSupplier isOverdue;
  private final SingleNodeLog log;
  private final ScriptedCallSender callSender;
  private final ScriptedLeases leases;
  private final Random random = new Random(1);
  private StateMachine node;
  private Scheduler.Running scheduler;
  private Instant now;

  /// The number of the simulated predecessor, or 0 if there is none.
  private long source;

  /// The poll of the simulated worker, or null if the job has no handler.
  private @Nullable LeaseRequest poll;

  /// Whether a blocking service is being called, whose commands must be applied at once.
  private boolean isServing;

  /// Creates a simulation.
  ///
  /// @param store an empty store
  /// @param isOverdue returns whether the time limit is exceeded
  SimulationRun(
      SchedulerOptions options,
      JobStore store,
      JobSimulation.Script script,
      BooleanSupplier isOverdue) {
    this.options = options;
    this.store = store;
    this.script = script;
    this.isOverdue = isOverdue;
    this.now = script.from().truncatedTo(ChronoUnit.MILLIS);
    this.log = new SingleNodeLog(() -> now, new Peer("", "", ""), this::submitted);
    this.leases = new ScriptedLeases(script.receiver(), () -> now);
    this.callSender = new ScriptedCallSender(script.receiver(), leases, () -> now);
    Scheduler first = node();
    this.node = first.stateMachine();
    this.scheduler = connected(first);
    log.elect(node);
  }

  private Scheduler node() {
    return new Scheduler(options, store, Telemetry.Deliveries.NONE, () -> now, random, null);
  }

  private Scheduler.Running connected(Scheduler created) {
    return created.connect(log, callSender, () -> null, Tracing.NONE);
  }

  /// Creates the job and plays the script.
  ///
  /// @param predecessor see [SimulatedPredecessor]; null if the job has none
  /// @param setup supplies the commands that create what the job needs
  /// @throws ProblemException if the job is invalid
  JobSimulation play(
      JobDraft draft, @Nullable JobDraft predecessor, Consumer<Consumer<Command>> setup) {
    setup.accept(command -> {
      var _ = log.submit(command);
      settle();
    });
    settle();
    JobDraft simulated = draft;
    if (predecessor != null) {
      Job first = create(predecessor);
      source = first.number();
      simulated = draft.with(JobSchema.AFTER, List.of(first.id().name()));
    }
    Job job = create(simulated);
    if (job.spec().target() instanceof Target.Worker worker) {
      poll =
          new LeaseRequest(
              job.spec().placement().name(),
              List.of(worker.handler()),
              null,
              LeaseRequest.MAX_LEASES,
              null);
    }
    End end;
    try {
      end = play(job.number());
    } catch (SimulationDeadline.ExceededException e) {
      end = End.TIME;
    }
    Job after = Objects.requireNonNull(store.reader().job(job.number()));
    if (after.spec().schedule() instanceof Schedule.After(_, var outcome, var delay, var repeats)) {
      after =
          after.withSpec(
              after
                  .spec()
                  .copy(it ->
                      it.schedule =
                          new Schedule.After(
                              draft.get(JobSchema.AFTER, List.of()), outcome, delay, repeats)));
    }
    return new JobSimulation(after, executions(job.number()), now, end);
  }

  private Job create(JobDraft draft) {
    CompletableFuture<Reply.Stored> stored = scheduler.services().jobs().propose(draft);
    log.work(node);
    return CommandClient.await(stored::join).job();
  }

  private End play(long job) {
    for (Outage outage : script.outages()) {
      End end = advance(outage.from(), job);
      if (end != End.COMPLETE) {
        return end;
      }
      callSender.forget();
      now = outage.to();
      Scheduler restarted = node();
      node = restarted.stateMachine();
      scheduler = connected(restarted);
      log.elect(node);
    }
    return advance(script.to(), job);
  }

  /// Does all work that is due before `end`.
  private End advance(Instant end, long job) {
    while (true) {
      Instant wake = settle();
      End limit = limit(job);
      if (limit != End.COMPLETE) {
        return limit;
      }
      boolean idle = !wake.isBefore(now.plus(Dispatcher.IDLE));
      Instant next =
          earlier(
              idle
                  ? later(wake, earlier(idleUntil(job), idleUntil(source == 0 ? job : source)))
                  : wake,
              earlier(callSender.next(), leases.next()));
      // The scheduler also knows when a lease expires.
      next = earlier(next, scheduler.next());
      next = later(next, now.plusMillis(1));
      if (!next.isBefore(end)) {
        now = end;
        return End.COMPLETE;
      }
      now = next;
    }
  }

  /// Steps the scheduler, the log and the receiver until no work is left at this instant. Returns
  /// the time at which the scheduler must be stepped again.
  private Instant settle() {
    Instant wake = scheduler.step(now);
    while (log.work(node) || callSender.work() || useLeases()) {
      wake = scheduler.step(now);
    }
    return wake;
  }

  private void submitted() {
    if (isServing) {
      log.work(node);
    }
  }

  /// Sends the reports that are due, and leases all waiting work. Returns whether there was any.
  private boolean useLeases() {
    LeaseService service = scheduler.services().leases();
    isServing = true;
    try {
      boolean reported = leases.report(service);
      List<GrantedLease> granted = poll == null ? List.of() : service.lease(poll);
      granted.forEach(
          lease -> leases.begin(lease.token(), lease.terms(), callSender.attempt(lease.due())));
      return reported || !granted.isEmpty();
    } finally {
      isServing = false;
    }
  }

  private End limit(long number) {
    Job job = store.reader().job(number);
    if (job == null || (job.status().isFinal() && store.reader().entries(number).isEmpty())) {
      return End.OVER;
    }
    Job counted = source == 0 ? job : Objects.requireNonNull(store.reader().job(source));
    if (counted.executions() > MAX_EXECUTIONS) {
      return End.MOST_EXECUTIONS;
    }
    if (callSender.count() >= MAX_CALLS) {
      return End.MOST_CALLS;
    }
    return isOverdue.getAsBoolean() ? End.TIME : End.COMPLETE;
  }

  /// Returns the time at which an idle scheduler next has work. A call that ends may create work
  /// earlier.
  private Instant idleUntil(long job) {
    Instant start =
        store.reader().entries(job).stream()
            .map(entry -> entry.state() == QUEUED ? nextQueueStart(job) : entry.at())
            .filter(at -> at.isAfter(now))
            .min(Instant::compareTo)
            .orElse(Instant.MAX);
    if (start.equals(Instant.MAX)) {
      return start;
    }
    Slots slots = options.slots();
    Instant granting = slots.start(slots.of(start)).minus(BEFORE_SLOT);
    return now.isBefore(granting) ? granting : start.minus(BEFORE_START);
  }

  /// Returns the time at which the rate limit of the job's queue allows the next start. A queued
  /// execution may also wait for a call to end, but that is a separate event.
  private Instant nextQueueStart(long number) {
    Job job = Objects.requireNonNull(store.reader().job(number));
    long micros =
        store.write(writer -> writer.queues().settings().nextStart(job.spec().placement().name()));
    Instant nextQueueStart = Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    return nextQueueStart.isAfter(now) ? nextQueueStart : Instant.MAX;
  }

  private static Instant earlier(Instant one, Instant other) {
    return one.isBefore(other) ? one : other;
  }

  private static Instant later(Instant one, Instant other) {
    return one.isAfter(other) ? one : other;
  }

  /// Returns the executions in the history, and those that are open.
  private List<SimulatedExecution> executions(long job) {
    List<Execution> all = new ArrayList<>();
    Set<Instant> known = new HashSet<>();
    int most = MAX_EXECUTIONS + DueTimes.MAX_AT_ONCE;
    for (Execution execution : store.reader().executions(job, null, most)) {
      all.add(execution);
      known.add(execution.due());
    }
    for (SlotEntry entry : store.reader().entries(job)) {
      if (entry.due().isBefore(now) && known.add(entry.due())) {
        all.add(
            new Execution(entry.due(), null, null, null, List.of(), SlotEntry.Origin.SCHEDULED));
      }
    }
    return all.stream()
        .sorted(Comparator.comparing(Execution::due))
        .map(each -> new SimulatedExecution(each, callSender.calls(each.due())))
        .toList();
  }
}
