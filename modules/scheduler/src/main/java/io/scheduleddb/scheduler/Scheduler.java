package io.scheduleddb.scheduler;

import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.ExecutionService;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.LeaseService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.SearchExecutor;
import io.scheduleddb.scheduler.config.Simulator;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.coordination.LeaseTokens;
import io.scheduleddb.scheduler.coordination.QueuedRetries;
import io.scheduleddb.scheduler.coordination.RecentDeliveries;
import io.scheduleddb.scheduler.coordination.StandbyPolls;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.delegation.CallDelegation;
import io.scheduleddb.scheduler.dispatch.AttemptEvaluator;
import io.scheduleddb.scheduler.dispatch.CallStarter;
import io.scheduleddb.scheduler.dispatch.Dispatcher;
import io.scheduleddb.scheduler.dispatch.DueEntryProcessor;
import io.scheduleddb.scheduler.dispatch.FailureReporter;
import io.scheduleddb.scheduler.dispatch.SecretCallSender;
import io.scheduleddb.scheduler.explain.ExecutionExplainer;
import io.scheduleddb.scheduler.explain.Explainer;
import io.scheduleddb.scheduler.health.HealthWatch;
import io.scheduleddb.scheduler.leader.BudgetPlanner;
import io.scheduleddb.scheduler.leader.CalendarRescheduler;
import io.scheduleddb.scheduler.leader.CommandSender;
import io.scheduleddb.scheduler.leader.DeliveryPauseWatch;
import io.scheduleddb.scheduler.leader.DependentUnblocker;
import io.scheduleddb.scheduler.leader.EarlyPurger;
import io.scheduleddb.scheduler.leader.EntrySharing;
import io.scheduleddb.scheduler.leader.Housekeeper;
import io.scheduleddb.scheduler.leader.JobUpgrader;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.leader.LeaderTask;
import io.scheduleddb.scheduler.leader.LeaseTimer;
import io.scheduleddb.scheduler.leader.NotificationSender;
import io.scheduleddb.scheduler.leader.PauseTimer;
import io.scheduleddb.scheduler.leader.QueueAdmitter;
import io.scheduleddb.scheduler.leader.QueuePurger;
import io.scheduleddb.scheduler.leader.SlotGranter;
import io.scheduleddb.scheduler.leader.SlotReader;
import io.scheduleddb.scheduler.notification.NotificationOrigin;
import io.scheduleddb.scheduler.notification.RoutingKeyCallSender;
import io.scheduleddb.scheduler.notification.TestNotificationSender;
import io.scheduleddb.scheduler.policy.Backoff;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.FollowingExecutions;
import io.scheduleddb.scheduler.policy.LeaseRetryRules;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.policy.ThrottledReceivers;
import io.scheduleddb.scheduler.search.DeferredSearches;
import io.scheduleddb.scheduler.service.CommandClient;
import io.scheduleddb.scheduler.service.JobAdmission;
import io.scheduleddb.scheduler.service.JobCapacity;
import io.scheduleddb.scheduler.service.JobIdGenerator;
import io.scheduleddb.scheduler.service.JobMonitor;
import io.scheduleddb.scheduler.service.LeaseReporter;
import io.scheduleddb.scheduler.service.ReplicatedApiKeyService;
import io.scheduleddb.scheduler.service.ReplicatedAuditService;
import io.scheduleddb.scheduler.service.ReplicatedCalendarService;
import io.scheduleddb.scheduler.service.ReplicatedDeliveryService;
import io.scheduleddb.scheduler.service.ReplicatedExecutionService;
import io.scheduleddb.scheduler.service.ReplicatedInsightService;
import io.scheduleddb.scheduler.service.ReplicatedJobService;
import io.scheduleddb.scheduler.service.ReplicatedLeaseService;
import io.scheduleddb.scheduler.service.ReplicatedNamespaceService;
import io.scheduleddb.scheduler.service.ReplicatedNotificationService;
import io.scheduleddb.scheduler.service.ReplicatedOverviewService;
import io.scheduleddb.scheduler.service.ReplicatedPauseService;
import io.scheduleddb.scheduler.service.ReplicatedQueueService;
import io.scheduleddb.scheduler.service.ReplicatedRedeliveryService;
import io.scheduleddb.scheduler.service.ReplicatedSecretService;
import io.scheduleddb.scheduler.service.ReplicatedStepService;
import io.scheduleddb.scheduler.service.ReportDeferral;
import io.scheduleddb.scheduler.service.TestCallSender;
import io.scheduleddb.scheduler.service.ZoneRescheduler;
import io.scheduleddb.scheduler.statemachine.CommandChecks;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import io.scheduleddb.scheduler.tracing.AttemptTraces;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The scheduler of a node: the state machine, the user-facing services and the dispatcher. It
/// starts no thread, does no I/O of its own, and decides only by the injected clock.
///
/// It is assembled in two steps, because the log and the state machine depend on each other: pass
/// [#stateMachine] to the replicator, and then pass the replicator to [#connect].
public final class Scheduler {
  private final SchedulerOptions options;
  private final JobStore store;
  private final Telemetry.Deliveries telemetry;
  private final InstantSource clock;
  private BiFunction<JobId, Instant, Instant> firstFreeTime = (_, now) -> now;
  private final RandomGenerator random;
  private final @Nullable Simulator simulator;
  private final JobLocks jobLocks = new JobLocks();
  private final WorkerPolls workerPolls = new WorkerPolls();
  private final DeliveryFence fence = new DeliveryFence();
  private final Inbox inbox = new Inbox();
  private final CalendarCache calendars;
  private final RecentDeliveries deliveries = new RecentDeliveries();
  private final SchedulerStateMachine stateMachine;
  private UnaryOperator<LeaseService> leaseDecorator = UnaryOperator.identity();

  /// Creates a scheduler.
  ///
  /// @param simulator null disables simulations
  public Scheduler(
      SchedulerOptions options,
      JobStore store,
      Telemetry.Deliveries telemetry,
      InstantSource clock,
      RandomGenerator random,
      @Nullable Simulator simulator) {
    this.options = options;
    this.store = store;
    this.telemetry = telemetry;
    this.clock = clock;
    this.random = random;
    this.simulator = simulator;
    this.calendars = CalendarCache.of(store);
    this.stateMachine =
        new SchedulerStateMachine(
            options, store, telemetry, jobLocks, fence, inbox, calendars, deliveries);
  }

  /// Returns the state machine that the log is applied to.
  public StateMachine stateMachine() {
    return stateMachine;
  }

  /// Returns `now`, or the first millisecond that a deleted job with this ID hasn't used. A test
  /// clock treats that time as due.
  public Instant firstFreeTime(JobId id, Instant now) {
    return firstFreeTime.apply(id, now);
  }

  /// Replaces `System.nanoTime` for simulated workers. Real ones ignore a test clock. Call this
  /// before [#connect].
  public void simulateElapsedTime(LongSupplier nanos) {
    stateMachine.startingLeases().measureWith(nanos);
  }

  /// Sets a wrapper for the lease service. Call this before [#connect].
  public void decorateLeases(UnaryOperator<LeaseService> decorator) {
    leaseDecorator = decorator;
  }

  /// Connects the scheduler to its log, for a standalone node that has no secrets.
  public Running connect(
      Replicator replicator, CallSender callSender, Capacity capacity, Tracing tracing) {
    return connect(replicator, callSender, capacity, tracing, SecretCipher.NONE, CallExchange.NONE);
  }

  /// Connects the scheduler to its log.
  ///
  /// @param calls the call sender that makes this node's calls
  /// @param exchange the channel through which calls are shared with other nodes
  public Running connect(
      Replicator replicator,
      CallSender calls,
      Capacity capacity,
      Tracing tracing,
      SecretCipher cipher,
      CallExchange exchange) {
    CallDelegation delegation = new CallDelegation(options, exchange, calls, cipher, clock, random);
    CallSender callSender = withCredentials(delegation.callSender(), cipher);
    fence.connect(replicator::mayDeliver);
    StandbyPolls polls = new StandbyPolls(options.node(), clock);
    QueuedRetries queuedRetries = new QueuedRetries(store.reader(), clock);
    stateMachine.serve(polls, queuedRetries);
    EntrySharing sharing = new EntrySharing(replicator, store.reader(), polls);
    CommandSender commandSender = new CommandSender(replicator, inbox, sharing::submit);
    DueTimes dueTimes = new DueTimes(calendars);
    DeferredSearches searches = new DeferredSearches(store.reader(), calendars);
    LeaseTokens tokens = new LeaseTokens(store.reader().leases(), replicator);
    AttemptTraces traces = new AttemptTraces(tracing, store.reader());
    Dispatcher dispatcher =
        dispatcher(
            replicator, capacity, commandSender, searches, callSender, traces, tokens, delegation);
    CommandClient commandClient = new CommandClient(replicator, store.reader());
    CommandChecks checks = new CommandChecks(store, options.slots(), fence.log(), jobLocks, clock);
    JobIdGenerator ids = new JobIdGenerator(clock, random);
    JobAdmission admission = new JobAdmission(options, ids, dueTimes, commandClient, callSender);
    ReplicatedJobService jobs =
        new ReplicatedJobService(
            commandClient,
            checks,
            new JobCapacity(options, capacity, store.reader(), replicator),
            dueTimes,
            jobLocks.calls(),
            clock,
            admission,
            new JobMonitor(
                store.reader(),
                options.slots(),
                clock,
                dispatcher::vitals,
                () -> replicator.view().leads(),
                jobLocks,
                workerPolls));
    firstFreeTime = jobs::firstFreeTime;
    ReplicatedPauseService pauses =
        new ReplicatedPauseService(commandClient, checks, dueTimes, clock);
    ReplicatedRedeliveryService redeliveries =
        new ReplicatedRedeliveryService(
            commandClient, checks, dueTimes, clock, options.retention());
    InsightService insight = insight(commandClient, checks, capacity, dueTimes);
    ReplicatedCalendarService calendars = new ReplicatedCalendarService(commandClient);
    ReplicatedQueueService queues =
        new ReplicatedQueueService(
            commandClient, callSender, workerPolls, clock, options.retention());
    ReplicatedApiKeyService keys = new ReplicatedApiKeyService(commandClient, clock);
    ReplicatedSecretService secrets = new ReplicatedSecretService(commandClient, cipher, clock);
    ReplicatedAuditService audit = new ReplicatedAuditService(commandClient);
    Services services =
        new Services(
            jobs,
            insight,
            pauses,
            redeliveries,
            calendars,
            queues,
            keys,
            secrets,
            audit,
            new ReplicatedOverviewService(
                commandClient, options.slots(), dueTimes, deliveries, clock),
            new ReplicatedNamespaceService(commandClient),
            new ReplicatedDeliveryService(
                commandClient, store::applied, stateMachine.startingLeases()),
            leaseDecorator.apply(
                new ReplicatedLeaseService(
                    options.node(),
                    new LeaseReporter(
                        commandClient,
                        tokens,
                        new LeaseRetryRules(retryRules(dueTimes)),
                        capacity,
                        fence.log(),
                        new ReportDeferral(store.reader(), polls, clock),
                        traces,
                        clock),
                    polls,
                    queuedRetries,
                    stateMachine.workSignal())),
            notifications(commandClient, withCredentials(calls, cipher)),
            executions(commandClient, checks, traces, withCredentials(calls, cipher)),
            new ReplicatedStepService(commandClient, tokens, jobs, traces));
    return new Running(dispatcher, services, fence, inbox, delegation, searches);
  }

  private CallSender withCredentials(CallSender calls, SecretCipher cipher) {
    String signingSecret = options.defaults().signingSecret();
    return new SecretCallSender(
        new RoutingKeyCallSender(calls), store.reader(), cipher, signingSecret, clock);
  }

  private ExecutionService executions(
      CommandClient commandClient, CommandChecks checks, AttemptTraces traces, CallSender local) {
    TestCallSender testCalls = new TestCallSender(store.reader(), local, clock);
    return new ReplicatedExecutionService(
        commandClient,
        checks,
        options.slots(),
        jobLocks,
        stateMachine.waiters(),
        testCalls,
        new DueTimes(calendars),
        traces,
        clock);
  }

  private ReplicatedNotificationService notifications(
      CommandClient commandClient, CallSender local) {
    NotificationOrigin origin = NotificationOrigin.of(options.defaults().notifications());
    return new ReplicatedNotificationService(
        commandClient, local, new TestNotificationSender(local, origin, clock));
  }

  private Dispatcher dispatcher(
      Replicator replicator,
      Capacity capacity,
      CommandSender commandSender,
      DeferredSearches searches,
      CallSender callSender,
      AttemptTraces traces,
      LeaseTokens tokens,
      CallDelegation delegation) {
    JobStore.Reader reader = store.reader();
    DueTimes dueTimes = new DueTimes(calendars, searches);
    LeaderContext context =
        new LeaderContext(
            options, reader, inbox, commandSender, jobLocks, fence, dueTimes, searches, traces);
    SlotReader slotReader = new SlotReader(reader);
    DeliveryPauseWatch deliveryPause = new DeliveryPauseWatch(reader);
    FailureReporter failures = new FailureReporter(telemetry);
    RetryRules retries = retryRules(dueTimes);
    BudgetPlanner planner = new BudgetPlanner(context, replicator::headroom);
    DueEntryProcessor processor =
        new DueEntryProcessor(
            context,
            slotReader,
            new CallStarter(context, callSender, tokens, clock),
            new AttemptEvaluator(context, retries, telemetry, deliveryPause, failures, planner),
            planner);
    List<LeaderTask> tasks =
        List.of(
            planner,
            new QueueAdmitter(context, processor::isCrowded, processor::inFlight),
            new DependentUnblocker(context, processor::isCrowded),
            new PauseTimer(context),
            new LeaseTimer(context, retries, workerPolls),
            new NotificationSender(context, capacity, workerPolls),
            processor,
            new CalendarRescheduler(context),
            new JobUpgrader(context),
            new HealthWatch(context, workerPolls),
            new QueuePurger(reader, commandSender),
            new EarlyPurger(options, reader, replicator, capacity),
            new Housekeeper(context, capacity));
    SlotGranter granter =
        new SlotGranter(context, slotReader, traces.tracing(), delegation::owners);
    return new Dispatcher(context, granter, processor, tasks, deliveryPause, failures, delegation);
  }

  private RetryRules retryRules(DueTimes dueTimes) {
    JobStore.Reader reader = store.reader();
    return new RetryRules(
        new Backoff(random),
        new FollowingExecutions(reader, dueTimes),
        new ThrottledReceivers(reader),
        reader);
  }

  private InsightService insight(
      CommandClient commandClient, CommandChecks checks, Capacity capacity, DueTimes dueTimes) {
    ExecutionExplainer executions =
        new ExecutionExplainer(options, store.reader(), dueTimes, jobLocks.calls());
    return new ReplicatedInsightService(
        commandClient,
        new Explainer(store.reader(), checks, dueTimes, executions),
        capacity,
        simulator,
        new ZoneRescheduler(commandClient, dueTimes, clock),
        clock);
  }

  /// A connected scheduler.
  public static final class Running {
    private final Dispatcher dispatcher;
    private final Services services;
    private final DeliveryFence fence;
    private final Inbox inbox;
    private final CallDelegation delegation;
    private final DeferredSearches searches;

    Running(
        Dispatcher dispatcher,
        Services services,
        DeliveryFence fence,
        Inbox inbox,
        CallDelegation delegation,
        DeferredSearches searches) {
      this.delegation = delegation;
      this.searches = searches;
      this.dispatcher = dispatcher;
      this.services = services;
      this.fence = fence;
      this.inbox = inbox;
    }

    /// Returns the user-facing services. Thread-safe.
    public Services services() {
      return services;
    }

    /// Sets the callback to run when [#step] has work to do. The callback may run on any thread and
    /// must not block. Call this once, before the first step.
    public void onWork(Runnable wake) {
      inbox.onMessage(wake);
    }

    /// Sets where expensive schedule searches run; by default, they run within [#step]. Call this
    /// once, before the first step.
    public void searchOn(SearchExecutor executor) {
      searches.runOn(executor);
    }

    /// Does all work that is possible at `now`, without blocking. Returns the time at which to call
    /// this method again. Call it earlier if the [#onWork] callback runs. Confined to one thread.
    public Instant step(Instant now) {
      return dispatcher.step(now);
    }

    /// Makes the next step read the earliest lease deadline again, which may have moved or gone.
    public void refreshLeaseDeadline(Instant now) {
      inbox.put(new Inbox.Message.LeaseDeadline(now, now));
    }

    /// See [LeaderTask#allowJump].
    public Instant allowJump(Instant now, Instant target) {
      return dispatcher.allowJump(now, target);
    }

    /// See [Dispatcher#next].
    public Instant next() {
      return dispatcher.next();
    }

    /// Handles a message from a node that makes calls for this one; see [CallExchange#ask].
    /// Thread-safe.
    public CompletableFuture<byte[]> respondToDelegate(byte[] message) {
      return delegation.respond(message);
    }

    /// Returns whether every call that this node has made is recorded. Thread-safe.
    public boolean isSettled() {
      return dispatcher.isSettled();
    }

    /// Immediately stops starting calls. The caller must keep calling [#step]. The future completes
    /// once all calls in flight are recorded and the grants are relinquished, or once this node is
    /// no longer the leader and so can't record anything.
    public CompletableFuture<Void> stop() {
      fence.shut();
      inbox.put(new Inbox.Message.Stop());
      return dispatcher.stopped();
    }

    /// Relinquishes the grants after [#stop] without waiting for calls in flight. Those calls
    /// become uncertain. Call this before transferring leadership, so that the successor doesn't
    /// have to wait. Returns the same future as `stop`. Calls that end while this node is still the
    /// leader are recorded, and the successor repeats the others.
    public CompletableFuture<Void> relinquishGrants() {
      inbox.put(new Inbox.Message.GiveBack());
      return dispatcher.stopped();
    }
  }
}
