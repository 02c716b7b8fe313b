package io.scheduleddb.scheduler;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.config.AuditSummaries;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulatedLog;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs the real scheduler on the real store in one thread. The test controls the log, the clock
/// and the receivers, so the seed determines the whole run.
///
/// The log is a list. A submitted command waits until it is appended, and an entry waits until it
/// is applied. A crash loses the waiting commands and the scheduler's state, but neither the log
/// nor the store.
final class Simulation implements AutoCloseable {
  static final Instant START = SimulatedCluster.START;

  /// Whether the disk is under pressure.
  boolean diskPressure;

  /// The smallest headroom of the voters.
  Headroom headroom = Headroom.UNUSED;

  private final SqliteJobStore store;
  private SchedulerOptions options;
  private final Random random;
  private final List<LogEntry> log = new ArrayList<>();
  private final List<Waiting> waiting = new ArrayList<>();
  private final Deque<Appended> unapplied = new ArrayDeque<>();
  private final SimulatedCallSender callSender;
  private final List<CallSender.Delivery> deliveries = new ArrayList<>();
  private final Map<String, List<Instant>> arrivals = new HashMap<>();
  private final long first;
  private Instant now;
  private boolean asking;
  private long term;
  private StateMachine stateMachine;
  private Scheduler.Running scheduler;

  /// Chooses the response to a delivery; a null response never arrives.
  SimulatedCallSender.Receiver receiver = _ -> new Response(200, Duration.ofMillis(3));

  /// Decrypts secrets. A change takes effect at the next start.
  SecretCipher cipher = SecretCipher.NONE;

  /// A change takes effect at the next start.
  Tracing tracing = Tracing.NONE;

  int linearizableReads;

  /// The format of new entries; a command that needs a newer one is refused.
  int format = LogFormat.NEWEST;

  /// The number of commands that needed a newer [#format].
  int tooNewCommands;

  /// The reported disk shortage, or null.
  @Nullable String shortage;

  /// Whether the log confirms that the node may deliver.
  BooleanSupplier confirmed = () -> true;

  /// How long connecting takes.
  Duration connecting = Duration.ZERO;

  /// Supplies the connection error, or null if connecting succeeds.
  Supplier<@Nullable ErrorType> connection = () -> null;

  /// Decides whether the next commands are appended, and when their entry is applied.
  Supplier<LogBehavior> logBehavior = () -> LogBehavior.IMMEDIATE;

  /// How the log treats a batch of commands.
  ///
  /// @param appended whether the log accepts the commands
  /// @param known whether the submitters learn the result
  /// @param delay the time from appending to applying
  record LogBehavior(boolean appended, boolean known, Duration delay) {
    static final LogBehavior IMMEDIATE = new LogBehavior(true, true, Duration.ZERO);
  }

  /// The limits of a simulated node.
  record Limits(Duration slotGap, int inFlight, int perHost, int catchUpRate, int buffered) {
    Limits(Duration slotGap, int inFlight, int perHost, int catchUpRate) {
      this(slotGap, inFlight, perHost, catchUpRate, 50_000);
    }

    Limits(Duration slotGap, int inFlight, int perHost) {
      this(slotGap, inFlight, perHost, 500);
    }
  }

  private record Waiting(Command command, CompletableFuture<Reply> reply) {
    void unknown() {
      reply.completeExceptionally(
          new ProblemException(Problem.Kind.UNAVAILABLE, "outcome unknown"));
    }
  }

  /// An entry that is logged but not applied yet.
  ///
  /// @param batch the submitters that await replies, in command order; may be empty
  private record Appended(LogEntry entry, List<Waiting> batch, Instant applyAt) {}

  Simulation(Path directory, long seed) {
    this(directory, seed, 1024, 128);
  }

  Simulation(Path directory, long seed, int inFlight, int perHost) {
    this(directory, seed, new Limits(Duration.ofSeconds(10), inFlight, perHost));
  }

  Simulation(Path directory, long seed, Limits limits) {
    this(directory, seed, limits, new LogPosition(0, -1), START);
  }

  /// Returns a simulation that continues from the existing store in `directory`.
  static Simulation resumed(Path directory, LogPosition held, Instant now) {
    return new Simulation(directory, 1, new Limits(Duration.ofSeconds(10), 1024, 128), held, now);
  }

  private Simulation(
      Path directory, long seed, Limits limits, LogPosition held, Instant beginning) {
    first = held.index() + 1;
    term = held.term();
    now = beginning;
    store = TestStores.open(directory.resolve("scheduled.db"));
    random = new Random(seed);
    callSender =
        new SimulatedCallSender(
            new SimulatedCallSender.World(
                () -> now, () -> now, () -> connecting, () -> connection.get(), this::arrive));
    options = options("node-1", limits);
    boot();
  }

  /// Returns the instant this many seconds after the start.
  static Instant in(int seconds) {
    return START.plusSeconds(seconds);
  }

  static SchedulerOptions options(String node, Limits limits) {
    return TestSchedulers.options(
        new SchedulerFactory.Limits(
            node,
            limits.slotGap(),
            limits.inFlight(),
            limits.perHost(),
            limits.buffered(),
            limits.catchUpRate()));
  }

  /// Starts the process and elects it in a new term. Restarts the node with other settings.
  void restart(long jobLimit, EarlyPurge earlyPurge, AuditSummaries auditSummaries) {
    options =
        new SchedulerOptions(
            options.node(),
            options.slotGap(),
            options.maxInFlight(),
            options.maxInFlightPerHost(),
            options.maxInFlightBytes(),
            options.maxBuffered(),
            options.catchUpRate(),
            jobLimit,
            options.retention(),
            options.auditRetention(),
            options.fenceWindow(),
            options.defaults(),
            earlyPurge,
            auditSummaries,
            options.apiUrl());
    crash();
  }

  private void boot() {
    Scheduler parts =
        new Scheduler(options, store, Telemetry.Deliveries.NONE, () -> now, random, null);
    parts.simulateElapsedTime(() -> Duration.ofMillis(now.toEpochMilli()).toNanos());
    stateMachine = parts.stateMachine();
    scheduler =
        parts.connect(
            new SimulatedLog(this::submit, this::readable, () -> confirmed.getAsBoolean())
                .withDiskPressure(() -> diskPressure)
                .withHeadroom(() -> headroom),
            callSender,
            () -> shortage,
            tracing,
            cipher,
            CallExchange.NONE);
    List<LogEntry> behind =
        log.stream().filter(entry -> entry.position().index() > store.applied().index()).toList();
    if (!behind.isEmpty()) {
      stateMachine.apply(behind);
    }
    stateMachine.leading(++term);
  }

  /// A linearizable read first applies all logged entries.
  private long readable(Consistency consistency) {
    if (consistency == Consistency.LINEARIZABLE) {
      linearizableReads++;
      applyEntries(Instant.MAX);
    }
    return store.applied().index();
  }

  /// Crashes and restarts the process. Calls in flight are cut off, and commands that aren't
  /// appended are lost.
  void crash() {
    List<Waiting> lost = new ArrayList<>(waiting);
    unapplied.forEach(each -> lost.addAll(each.batch()));
    waiting.clear();
    unapplied.clear();
    callSender.forget();
    lost.forEach(Waiting::unknown);
    boot();
  }

  /// Makes the node lose and regain the leadership, without learning the results of its commands.
  /// Calls keep running.
  void depose() {
    stateMachine.following();
    List<Appended> left = List.copyOf(unapplied);
    unapplied.clear();
    left.forEach(each -> {
      abandon(each.entry().commands(), each.batch());
      unapplied.add(new Appended(each.entry(), List.of(), now));
    });
    applyEntries(now);
    stateMachine.leading(++term);
  }

  /// Ends the calls in flight as if their delegate had been lost.
  void loseCalls() {
    callSender.lose("delegate");
  }

  /// Makes the node lose the leadership permanently.
  void lose() {
    stateMachine.following();
  }

  private void abandon(List<Command> prepared, List<Waiting> batch) {
    prepared.forEach(stateMachine::abandoned);
    batch.forEach(Waiting::unknown);
  }

  Scheduler.Running scheduler() {
    return scheduler;
  }

  /// Returns whether followers would have applied the last entries at once.
  boolean wasUrgent() {
    return stateMachine.hasUrgentEffects();
  }

  SqliteJobStore store() {
    return store;
  }

  /// Returns the stored job.
  Job job(String id) {
    return Objects.requireNonNull(store.reader().job(new JobId(id)));
  }

  /// Returns the newest 1,000 executions of a job, oldest first.
  List<Execution> history(String id) {
    return store.reader().executions(job(id).number(), null, 1_000).reversed();
  }

  List<Outcome> outcomes(String id) {
    return history(id).stream().map(Execution::outcome).toList();
  }

  Instant now() {
    return now;
  }

  List<CallSender.Delivery> deliveries() {
    return deliveries;
  }

  /// Returns the arrival times of a job's deliveries.
  List<Instant> arrivals(String job) {
    return arrivals.getOrDefault(job, List.of());
  }

  /// Submits a command and applies the log.
  Reply apply(Command command) {
    CompletableFuture<Reply> reply = submit(command);
    applyLog();
    return reply.join();
  }

  CompletableFuture<Reply> submit(Command command) {
    if (LogFormat.of(command) > Math.max(format, LogFormat.OLDEST_WRITTEN)) {
      tooNewCommands++;
      return CompletableFuture.failedFuture(
          new ProblemException(Problem.Kind.NOT_UPGRADED, "a node runs an older version"));
    }
    CompletableFuture<Reply> reply = new CompletableFuture<>();
    waiting.add(new Waiting(command, reply));
    if (asking) {
      applyLog();
    }
    return reply;
  }

  /// Makes a user request to the job service. Each of its commands is applied immediately.
  <T> T ask(Function<JobService, T> question) {
    return askServices(services -> question.apply(services.jobs()));
  }

  /// Resumes a job with the default misfire policy.
  Job resume(String id) {
    return askServices(
        services -> services.pauses().resume(new JobId(id), null, null, Precondition.none()));
  }

  /// Like [#ask], for any service.
  <T> T askServices(Function<Services, T> question) {
    asking = true;
    try {
      return question.apply(scheduler.services());
    } finally {
      asking = false;
    }
  }

  /// Returns the commands of one type in the log.
  List<Command> logged(Class<? extends Command> type) {
    return log.stream().flatMap(it -> it.commands().stream()).filter(type::isInstance).toList();
  }

  /// Returns the number of commands that await a reply.
  int unanswered() {
    return waiting.size() + unapplied.stream().mapToInt(each -> each.batch().size()).sum();
  }

  /// Submits a command and ignores its reply.
  void post(Command command) {
    waiting.add(new Waiting(command, new CompletableFuture<>()));
  }

  /// Appends all waiting commands as one entry, and applies all entries.
  void applyLog() {
    while (!waiting.isEmpty() || !unapplied.isEmpty()) {
      append(LogBehavior.IMMEDIATE);
      applyEntries(Instant.MAX);
    }
  }

  private boolean append(LogBehavior logBehavior) {
    if (waiting.isEmpty()) {
      return false;
    }
    List<Waiting> batch = List.copyOf(waiting);
    waiting.clear();
    List<Command> commands =
        batch.stream().map(each -> stateMachine.prepare(each.command())).toList();
    if (logBehavior.appended()) {
      LogEntry entry =
          new LogEntry(new LogPosition(term, first + log.size()), now, commands, format);
      log.add(entry);
      Instant last = unapplied.isEmpty() ? now : unapplied.getLast().applyAt();
      Instant at = now.plus(logBehavior.delay());
      unapplied.add(
          new Appended(
              entry, logBehavior.known() ? batch : List.of(), at.isBefore(last) ? last : at));
    }
    if (!logBehavior.appended() || !logBehavior.known()) {
      abandon(commands, batch);
    }
    return true;
  }

  /// Applies the entries that are due by `until`, in one transaction.
  private boolean applyEntries(Instant until) {
    List<Appended> run = new ArrayList<>();
    while (!unapplied.isEmpty() && !unapplied.getFirst().applyAt().isAfter(until)) {
      run.add(unapplied.removeFirst());
    }
    if (run.isEmpty()) {
      return false;
    }
    List<List<Reply>> replies = stateMachine.apply(run.stream().map(Appended::entry).toList());
    for (int i = 0; i < run.size(); i++) {
      List<Waiting> batch = run.get(i).batch();
      for (int k = 0; k < batch.size(); k++) {
        batch.get(k).reply().complete(replies.get(i).get(k));
      }
    }
    return true;
  }

  /// Steps the scheduler, the log and the receivers until no work is left at this instant. Returns
  /// when the scheduler must be stepped again.
  Instant settle() {
    Instant wake = scheduler.step(now);
    while (append(waiting.isEmpty() ? LogBehavior.IMMEDIATE : logBehavior.get())
        || applyEntries(now)
        || callSender.work()) {
      wake = scheduler.step(now);
    }
    return wake;
  }

  /// Advances the clock, stopping at every instant that has work.
  void advance(Duration span) {
    Instant end = now.plus(span);
    Instant wake = settle();
    while (now.isBefore(end)) {
      Instant next = wake.isBefore(end) ? wake : end;
      next = callSender.next().isBefore(next) ? callSender.next() : next;
      if (!unapplied.isEmpty() && unapplied.getFirst().applyAt().isBefore(next)) {
        next = unapplied.getFirst().applyAt();
      }
      now = next.isAfter(now) ? next : now.plusMillis(1);
      wake = settle();
    }
  }

  /// Advances the clock while the process is down or gets no CPU time.
  void sleep(Duration span) {
    now = now.plus(span);
  }

  @Override
  public void close() {
    store.close();
  }

  private @Nullable Response arrive(CallSender.Delivery delivery) {
    deliveries.add(delivery);
    arrivals.computeIfAbsent(delivery.job().value(), _ -> new ArrayList<>()).add(now);
    return receiver.receive(delivery);
  }
}
