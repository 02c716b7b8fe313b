package io.scheduleddb.scheduler;

import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.InsightService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.TemporaryStores;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.config.SearchExecutor;
import io.scheduleddb.scheduler.coordination.CalendarCache;
import io.scheduleddb.scheduler.coordination.DeliveryFence;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.JobLocks;
import io.scheduleddb.scheduler.coordination.RecentDeliveries;
import io.scheduleddb.scheduler.dispatch.AttemptEvaluator;
import io.scheduleddb.scheduler.dispatch.AttemptRecorder;
import io.scheduleddb.scheduler.dispatch.CallTracker;
import io.scheduleddb.scheduler.dispatch.Dispatcher;
import io.scheduleddb.scheduler.dispatch.DueEntryProcessor;
import io.scheduleddb.scheduler.dispatch.SecretCourier;
import io.scheduleddb.scheduler.leader.CommandSender;
import io.scheduleddb.scheduler.leader.EarlyPurger;
import io.scheduleddb.scheduler.leader.LeaderTasks;
import io.scheduleddb.scheduler.leader.SlotGranter;
import io.scheduleddb.scheduler.leader.SlotReader;
import io.scheduleddb.scheduler.policy.Backoff;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.FollowingOccurrences;
import io.scheduleddb.scheduler.policy.RetryRules;
import io.scheduleddb.scheduler.policy.ThrottledReceivers;
import io.scheduleddb.scheduler.search.DeferredSearches;
import io.scheduleddb.scheduler.service.CommandClient;
import io.scheduleddb.scheduler.service.Explainer;
import io.scheduleddb.scheduler.service.JobAdmission;
import io.scheduleddb.scheduler.service.JobIdGenerator;
import io.scheduleddb.scheduler.service.OccurrenceExplainer;
import io.scheduleddb.scheduler.service.ReplicatedApiKeyService;
import io.scheduleddb.scheduler.service.ReplicatedAuditService;
import io.scheduleddb.scheduler.service.ReplicatedCalendarService;
import io.scheduleddb.scheduler.service.ReplicatedDeliveryService;
import io.scheduleddb.scheduler.service.ReplicatedInsightService;
import io.scheduleddb.scheduler.service.ReplicatedJobService;
import io.scheduleddb.scheduler.service.ReplicatedNamespaceService;
import io.scheduleddb.scheduler.service.ReplicatedOverviewService;
import io.scheduleddb.scheduler.service.ReplicatedPauseService;
import io.scheduleddb.scheduler.service.ReplicatedQueueService;
import io.scheduleddb.scheduler.service.ReplicatedRedeliveryService;
import io.scheduleddb.scheduler.service.ReplicatedSecretService;
import io.scheduleddb.scheduler.service.ZoneRescheduler;
import io.scheduleddb.scheduler.sharing.CallSharing;
import io.scheduleddb.scheduler.statemachine.SchedulerStateMachine;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// The scheduler of a node: the state machine for the log, the services for users, the dispatcher
/// for what is due. It has no thread, reads no clock but the one it is given, and opens nothing.
///
/// Put together in two steps, because log and state machine need each other: [#stateMachine] goes
/// to the replicator, and the replicator comes back to [#connect].
public final class Scheduler {
  private final SchedulerOptions options;
  private final JobStore store;
  private final Telemetry.Deliveries telemetry;
  private final InstantSource clock;
  private final RandomGenerator random;
  private final @Nullable TemporaryStores workbench;
  private final JobLocks holds = new JobLocks();
  private final DeliveryFence fence = new DeliveryFence();
  private final Inbox inbox = new Inbox();
  private final CalendarCache calendars;
  private final RecentDeliveries deliveries = new RecentDeliveries();
  private final SchedulerStateMachine transitions;

  /// One that simulates nothing.
  public Scheduler(
      SchedulerOptions options,
      JobStore store,
      Telemetry.Deliveries telemetry,
      InstantSource clock,
      RandomGenerator random) {
    this(options, store, telemetry, clock, random, null);
  }

  /// @param workbench where simulations are played; null: nowhere
  public Scheduler(
      SchedulerOptions options,
      JobStore store,
      Telemetry.Deliveries telemetry,
      InstantSource clock,
      RandomGenerator random,
      @Nullable TemporaryStores workbench) {
    this.options = options;
    this.store = store;
    this.telemetry = telemetry;
    this.clock = clock;
    this.random = random;
    this.workbench = workbench;
    this.calendars = CalendarCache.of(store);
    this.transitions =
        new SchedulerStateMachine(
            options, store, telemetry, holds, fence, inbox, calendars, deliveries);
  }

  /// What the log is applied to.
  public StateMachine stateMachine() {
    return transitions;
  }

  /// The rest of the scheduler, once there is a log; without secrets, and of a node that is alone.
  public Running connect(
      Replicator replicator, Courier courier, Capacity capacity, Tracing tracing) {
    return connect(replicator, courier, capacity, tracing, SecretCipher.NONE, CallExchange.NONE);
  }

  /// The rest of the scheduler, once there is a log.
  ///
  /// @param calls makes those of this node
  /// @param exchange with other nodes that make calls
  public Running connect(
      Replicator replicator,
      Courier calls,
      Capacity capacity,
      Tracing tracing,
      SecretCipher cipher,
      CallExchange exchange) {
    CallSharing sharing = new CallSharing(options, exchange, calls, cipher, clock, random);
    Courier courier =
        new SecretCourier(
            sharing.courier(), store.reader(), cipher, options.defaults().signingSecret(), clock);
    fence.connect(replicator::mayDeliver);
    CommandSender outbox = new CommandSender(replicator, inbox);
    DueTimes dues = new DueTimes(calendars);
    DeferredSearches searches = new DeferredSearches(store.reader(), calendars);
    Dispatcher dispatcher = dispatcher(capacity, outbox, searches, courier, tracing, sharing);
    CommandClient requests = new CommandClient(replicator, store.reader());
    JobIdGenerator ids = new JobIdGenerator(clock, random);
    JobAdmission admission = new JobAdmission(options.defaults(), ids, dues, requests, courier);
    ReplicatedJobService jobs =
        new ReplicatedJobService(
            options, requests, capacity, dues, holds, clock, admission, dispatcher::vitals);
    ReplicatedPauseService pauses = new ReplicatedPauseService(requests, dues, clock);
    ReplicatedRedeliveryService redeliveries =
        new ReplicatedRedeliveryService(requests, dues, clock);
    InsightService insight = insight(requests, capacity, dues);
    ReplicatedCalendarService calendars = new ReplicatedCalendarService(requests);
    ReplicatedQueueService queues = new ReplicatedQueueService(requests, clock);
    ReplicatedApiKeyService keys = new ReplicatedApiKeyService(requests, clock);
    ReplicatedSecretService secrets = new ReplicatedSecretService(requests, cipher, clock);
    ReplicatedAuditService audit = new ReplicatedAuditService(requests);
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
            new ReplicatedOverviewService(requests, options.slots(), dues, deliveries, clock),
            new ReplicatedNamespaceService(requests),
            new ReplicatedDeliveryService(requests));
    EarlyPurger purger = new EarlyPurger(options.earlyPurge(), store.reader(), replicator);
    return new Running(dispatcher, purger, services, fence, inbox, sharing, searches);
  }

  private Dispatcher dispatcher(
      Capacity capacity,
      CommandSender outbox,
      DeferredSearches searches,
      Courier courier,
      Tracing tracing,
      CallSharing sharing) {
    JobStore.Reader reader = store.reader();
    DueTimes dues = new DueTimes(calendars, searches);
    SlotReader streams = new SlotReader(reader);
    CallTracker calls =
        new CallTracker(
            holds, new AttemptRecorder(outbox, holds, dues), courier, tracing, fence, inbox, clock);
    RetryRules retries =
        new RetryRules(
            new Backoff(random),
            new FollowingOccurrences(reader, dues),
            new ThrottledReceivers(reader));
    return new Dispatcher(
        options,
        inbox,
        outbox,
        LeaderTasks.of(options, reader, dues, searches, outbox, capacity),
        new SlotGranter(options, reader, streams, outbox, tracing, sharing::owners),
        new DueEntryProcessor(
            options, reader, streams, dues, searches, holds, fence, outbox, calls),
        new AttemptEvaluator(options.node(), retries, telemetry),
        sharing);
  }

  private InsightService insight(CommandClient requests, Capacity capacity, DueTimes dues) {
    OccurrenceExplainer occurrences = new OccurrenceExplainer(options, store.reader(), dues, holds);
    return new ReplicatedInsightService(
        requests,
        new Explainer(store.reader(), dues, occurrences),
        new JobSimulator(options, capacity, workbench, store.reader(), clock)::play,
        new ZoneRescheduler(requests, dues, clock),
        clock);
  }

  /// A connected scheduler.
  public static final class Running {
    private final Dispatcher dispatcher;
    private final EarlyPurger purger;
    private final Services services;
    private final DeliveryFence fence;
    private final Inbox inbox;
    private final CallSharing sharing;
    private final DeferredSearches searches;

    Running(
        Dispatcher dispatcher,
        EarlyPurger purger,
        Services services,
        DeliveryFence fence,
        Inbox inbox,
        CallSharing sharing,
        DeferredSearches searches) {
      this.sharing = sharing;
      this.searches = searches;
      this.dispatcher = dispatcher;
      this.purger = purger;
      this.services = services;
      this.fence = fence;
      this.inbox = inbox;
    }

    /// What users can ask for. Any thread.
    public Services services() {
      return services;
    }

    /// Sets what to call when [#step] has something to do: quick, from any thread. Once, before the
    /// first step.
    public void onWork(Runnable wake) {
      inbox.onMessage(wake);
    }

    /// Sets where expensive schedule searches run; by default within [#step]. Once, before the
    /// first step.
    public void searchOn(SearchExecutor executor) {
      searches.runOn(executor);
    }

    /// Does what can be done at `now`, without waiting; returns when to call again if `onWork`
    /// isn't called before. One thread.
    public Instant step(Instant now) {
      Instant dispatch = dispatcher.step(now);
      Instant purge = purger.step(now);
      return purge.isBefore(dispatch) ? purge : dispatch;
    }

    /// As [Dispatcher#next].
    Instant next() {
      return dispatcher.next();
    }

    /// Answers a node that makes calls for this one, see [CallExchange#ask]. Any thread.
    public CompletableFuture<byte[]> answerHelper(byte[] message) {
      return sharing.answer(message);
    }

    /// Whether every call that this node has made is recorded. Any thread.
    public boolean isSettled() {
      return dispatcher.isSettled();
    }

    /// Starts no further delivery, at once; completes, by later steps, when everything under way is
    /// recorded and the grants are given back, or this node doesn't lead: then there is nothing it
    /// could record.
    public CompletableFuture<Void> stop() {
      fence.shut();
      inbox.put(new Inbox.Message.Stop());
      return dispatcher.stopped();
    }

    /// After [#stop]: gives the grants back although calls are under way, and leaves what these may
    /// have delivered uncertain. To be called before the leadership is handed on: the successor
    /// need not wait then. Completes as `stop` does. Calls that end while this node still leads are
    /// recorded; the others are repeated by the successor.
    public CompletableFuture<Void> giveBack() {
      inbox.put(new Inbox.Message.GiveBack());
      return dispatcher.stopped();
    }
  }
}
