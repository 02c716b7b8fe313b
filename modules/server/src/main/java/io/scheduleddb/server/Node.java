package io.scheduleddb.server;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.NoRoomForCopyException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.namespace.JobRoom;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.MigrationProgress;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.cluster.ClusterFormation;
import io.scheduleddb.cluster.MemberClusterService;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.OutdatedMemberException;
import io.scheduleddb.cluster.node.SettingConflictException;
import io.scheduleddb.consensus.LocatedLink;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.consensus.RatisReplicatorBuilder;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.delivery.HttpCallSender;
import io.scheduleddb.link.HttpPeerLink;
import io.scheduleddb.link.LinkOptions;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.scheduler.config.EarlyPurge;
import io.scheduleddb.scheduler.config.SchedulerOptions;
import io.scheduleddb.scheduler.simulation.JobSimulator;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.config.TlsSettings;
import io.scheduleddb.server.credentials.KnownNodes;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.DiskCapacity;
import io.scheduleddb.server.data.DiskWatch;
import io.scheduleddb.server.data.ObsoleteData;
import io.scheduleddb.server.data.RaftPort;
import io.scheduleddb.server.data.RunningMark;
import io.scheduleddb.server.data.TemporarySqliteStores;
import io.scheduleddb.server.data.TrackedBackups;
import io.scheduleddb.server.integrity.DamageRecorder;
import io.scheduleddb.server.integrity.ReplicaStartup;
import io.scheduleddb.server.integrity.StoreVerifier;
import io.scheduleddb.server.integrity.VerifiedSnapshots;
import io.scheduleddb.server.process.PortWatch;
import io.scheduleddb.server.process.ProcessHalt;
import io.scheduleddb.server.secret.SecretKeyWatch;
import io.scheduleddb.server.zones.ZoneImpactWatch;
import io.scheduleddb.storage.SpaceReclaimer;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.SqliteSnapshots;
import io.scheduleddb.web.RestServer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A node. Creates its components in dependency order and closes them in reverse order. The
/// [ClusterMember] is created once the cluster is known: immediately if the node is already a
/// member, otherwise after it has found or founded a cluster.
final class Node implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger("scheduled-db");

  /// How long a shutdown waits for a log that is still being opened, since only an open log can be
  /// closed.
  private static final Duration FORMATION_TIMEOUT = Duration.ofSeconds(15);

  /// How long a node that is being scaled down waits to be removed. The leader waits 10 s and then
  /// removes nodes one at a time. If the leader is also being removed, its successor waits another
  /// 10 s. This node then needs 10 s of consistent responses from its peers to confirm its removal.
  private static final Duration REMOVAL_TIMEOUT = Duration.ofSeconds(60);

  private final ModuleOptionsFactory options;
  private final FailStop failStop;
  private final ClusterClock clock;
  private final DataDirectory directory;
  private final Tracing tracing;
  private final RestServer web;
  private final ReplicaStartup.Replica replica;
  private final SqliteJobStore store;
  private final RunningMark running;
  private final StoreVerifier verifier;
  private final PeerLink link;
  private final Peer self;
  private final @Nullable KnownNodes knownNodes;
  private final Discovery discovery;
  private final MemberClusterService clusterService;
  private final DiskWatch diskWatch;
  private final DiskCapacity disk;
  private final TrackedBackups snapshots;
  private final ReadinessWatch watch;
  private final ZoneImpactWatch zoneWatch;
  private final PortWatch port;
  private final Thread formation;
  private final AtomicBoolean removalLogged = new AtomicBoolean();
  private final Object searchLock = new Object();
  private boolean searchEnded;
  private volatile boolean stopping;
  private volatile @Nullable ClusterMember member;

  private Node(
      ModuleOptionsFactory options,
      FailStop exit,
      MigrationProgress migration,
      ClusterClock clock) {
    this.clock = clock;
    this.options = options;
    Configuration configuration = options.configuration();
    TlsSettings tls = configuration.tls();
    if (tls != null) {
      tls.validate().forEach(LOG::warning);
    }
    knownNodes = tls == null ? null : tls.node().knownNodes();
    DataDirectory found = DataDirectory.open(configuration);
    failStop = new DamageRecorder(found.quarantine(), exit);
    options.warnIfFewFiles();
    // Started first, so that probes get a response from the beginning.
    tracing = options.tracing();
    web = RestServer.start(options.web(), tracing);
    web.watch(migration);
    port = PortWatch.start(configuration.http().host(), web.port(), failStop);
    web.telemetry().store().watchQuarantine(found.quarantine()::bytes);
    link =
        new LocatedLink(
            new HttpPeerLink(
                LinkOptions.of(configuration.cluster().token()).over(configuration.link()),
                web.telemetry().link()));
    replica =
        new ReplicaStartup(options, link, web.port(), failStop, web.telemetry().store(), migration)
            .open(found);
    directory = replica.directory();
    store = replica.store();
    running = new RunningMark(directory.database());
    web.telemetry().store().started(running.followsCrash());
    verifier = new StoreVerifier(store, failStop);
    self = options.self(directory.peer(), RaftPort.of(configuration, directory), web.port());
    Discovery strategy = options.discovery(self);
    discovery = knownNodes == null ? strategy : knownNodes.observe(strategy);
    clusterService =
        new MemberClusterService(
            options.identity(self),
            directory.standing(),
            ClusterOptions.DEFAULT,
            clock,
            discovery,
            link,
            failStop);
    snapshots =
        new TrackedBackups(
            new VerifiedSnapshots(new SqliteSnapshots(store, directory.copies(), clock), verifier),
            directory.database(),
            clock);
    web.telemetry()
        .store()
        .watchBackups(snapshots::ageSeconds, configuration.limits().backupMaxAge());
    diskWatch = DiskWatch.start(directory, new SpaceReclaimer(store, directory.copies()), failStop);
    disk =
        new DiskCapacity(
            directory.path(),
            configuration.limits().storage(),
            clock,
            diskWatch::footprint,
            diskWatch::contents,
            configuration.limits().earlyPurge()::isEnabled);
    web.introduce(clusterService);
    watch = new ReadinessWatch(this::readiness, this::shortage);
    zoneWatch =
        new ZoneImpactWatch(
            () -> member != null && web.unready().isEmpty(),
            after -> Objects.requireNonNull(member).zoneImpact(after));
    web.telemetry().store().watchZoneImpact(zoneWatch::affected);
    formation = Thread.ofPlatform().name("formation").daemon().unstarted(this::form);
  }

  /// Starts a node. On return it serves requests about itself; it serves all other requests once it
  /// is a member of a cluster.
  static Node start(
      Configuration configuration, String version, FailStop failStop, MigrationProgress migration) {
    return start(
        new ModuleOptionsFactory(configuration, version),
        failStop,
        migration,
        new ClusterClock(InstantSource.system(), System::nanoTime));
  }

  static Node start(
      ModuleOptionsFactory options,
      FailStop failStop,
      MigrationProgress migration,
      ClusterClock clock) {
    Node node = new Node(options, failStop, migration, clock);
    node.formation.start();
    node.watch.start();
    node.zoneWatch.start();
    if (!node.replica.verified()) {
      // The scan stops the node if it finds damage. Until the scan has finished, each row is
      // verified when it is read.
      var _ = node.verifier.verifyInBackground();
    }
    return node;
  }

  private ReadinessWatch.Readiness readiness() {
    ClusterMember working = member;
    return new ReadinessWatch.Readiness(
        web.unready(), clusterService.waitingFor(), working == null ? null : working.trouble());
  }

  /// Returns why this node would refuse a new job, or null if it would accept one.
  private @Nullable String shortage() {
    ClusterMember working = member;
    String room = working == null ? disk.shortage() : working.shortage();
    if (room != null || working == null) {
      return room;
    }
    long maxJobs = options.configuration().limits().jobs();
    Map<JobStatus, Long> counts = working.jobCounts();
    EarlyPurge earlyPurge = options.configuration().limits().earlyPurge();
    // A create purges finished jobs to make its own room.
    boolean hasRoom =
        JobRoom.of(maxJobs, counts, Set.of()).fits(1)
            || JobRoom.of(maxJobs, counts, earlyPurge.statuses()).fitsAfterPurge(1);
    return hasRoom ? null : "QUEUE_JOB_LIMIT: " + maxJobs;
  }

  private void form() {
    try {
      MembershipState state = directory.standing().standing();
      String hint = replica.leader();
      if (state.cluster() == null) {
        hint = findCluster();
        state = directory.standing().standing();
      }
      endSearch();
      if (!stopping && !state.removed()) {
        begin(state, hint);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (OutdatedMemberException e) {
      ProcessHalt.halt(ProcessHalt.EXIT_CODE, String.valueOf(e.getMessage()));
    } catch (SettingConflictException e) {
      ProcessHalt.halt(Main.WRONG_SETTING, String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      if (stopping) {
        LOG.log(Level.WARNING, "stopped during startup", e);
      } else {
        failStop.fail("could not start", e);
      }
    }
  }

  /// Prevents further interrupts of the formation thread, so that whatever it opens is opened
  /// completely and can be closed cleanly.
  private void endSearch() {
    synchronized (searchLock) {
      searchEnded = true;
      Thread.interrupted();
    }
  }

  /// Interrupts the search for a cluster, or waits until the log is open.
  private void endFormation() {
    stopping = true;
    synchronized (searchLock) {
      if (!searchEnded) {
        formation.interrupt();
      }
    }
    try {
      formation.join(FORMATION_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private @Nullable String findCluster() throws InterruptedException {
    ClusterFormation search =
        new ClusterFormation(
            options.identity(self),
            options.configuration().cluster().expect(),
            directory.standing(),
            discovery,
            link,
            ClusterOptions.DEFAULT);
    clusterService.forming(search);
    return switch (search.run()) {
      case ClusterFormation.Decision.Found found -> {
        Event.of("cluster-founded")
            .with("cluster", found.cluster().toString())
            .info("this node founded a cluster");
        yield null;
      }
      case ClusterFormation.Decision.Join join -> {
        Event.of("joining")
            .with("cluster", join.cluster().toString())
            .with("from", join.address())
            .info("joining an existing cluster reported by a peer");
        yield join.address();
      }
    };
  }

  /// @param hint the address of a node that knows the cluster, or null if this node was already a
  ///   member
  private void begin(MembershipState state, @Nullable String hint) {
    UUID cluster = Objects.requireNonNull(state.cluster());
    web.telemetry().store().belongsTo(cluster, directory.standing().foundedSeconds());
    SchedulerOptions schedulerOptions = options.scheduler(self).inCluster(cluster);
    Scheduler whole =
        new Scheduler(
            schedulerOptions,
            store,
            web.telemetry().deliveries(),
            clock,
            RandomGenerator.getDefault(),
            new JobSimulator(
                schedulerOptions,
                new TemporarySqliteStores(directory.scratch()),
                store.reader(),
                clock));
    RatisReplicator replicator = startLog(whole.stateMachine(), state);
    if (knownNodes != null) {
      knownNodes.trackMembers(() -> replicator.view().members(), link::self);
    }
    directory.standing().markLogStarted();
    HttpCallSender callSender = new HttpCallSender(options.callSender(clock));
    SecretKeyWatch secretKeys =
        new SecretKeyWatch(
            Objects.requireNonNull(state.cluster()),
            replicator,
            link,
            store.reader().secrets(),
            options.configuration().secrets().cipher(),
            clock);
    secretKeys.start(failStop);
    Scheduler.Running scheduler =
        whole.connect(
            replicator,
            callSender,
            replicator.localCapacity(),
            tracing,
            secretKeys.cipher(),
            replicator.exchange());
    replicator.verifyWith(verifier::verifyInBackground);
    replicator.serveCalls(scheduler::respondToDelegate);
    replicator.handOverWhen(scheduler::isSettled);
    DispatchLoop loop = new DispatchLoop(scheduler, clock, failStop);
    loop.start();
    clusterService.run(replicator, replicator.membership(), hint, this::logRemoval);
    member = new ClusterMember(replicator, callSender, scheduler, loop, secretKeys);
    web.connect(link);
    web.serve(
        new NodeServices(
            scheduler.services(),
            replicator,
            this::storage,
            replicator.linkHandler(),
            snapshots,
            clock,
            options.calls()));
  }

  private RatisReplicator startLog(StateMachine stateMachine, MembershipState state) {
    return new RatisReplicatorBuilder(
            options.consensus(self, state, directory.raft(), clock), stateMachine, link, failStop)
        .telemetry(web.telemetry().log())
        .tracing(tracing)
        .capacity(disk)
        .onNoRoom(this::makeRoom)
        .prepareCopiesWith(store::prepare)
        .notReadyReason(clusterService::notReadyReason)
        .onRemoved(this::logRemoval)
        .start();
  }

  private void makeRoom(NoRoomForCopyException shortage) {
    if (directory.standing().standing().member()) {
      new ObsoleteData(directory.path())
          .restartIfItMakesRoom(shortage, store.reader().size().total(), failStop);
    }
  }

  /// Logs this node's removal only once, although both the replicated log and the cluster service
  /// detect it.
  private void logRemoval() {
    if (removalLogged.compareAndSet(false, true)) {
      Event.of("removed").warn("this node was removed from the cluster");
    }
  }

  private NodeServices.Storage storage() {
    JobStore.Size size = store.reader().size();
    DiskCapacity.Look now = disk.look();
    return new NodeServices.Storage(
        size.total(),
        size.log(),
        now.used(),
        now.limit(),
        now.limitUsage(),
        now.shortage() != null);
  }

  int httpPort() {
    return web.port();
  }

  int raftPort() {
    return ModuleOptionsFactory.port(self);
  }

  /// Shuts the node down. A node that is being scaled down first waits to be removed, and deletes
  /// its data at the end. The node transfers leadership, waits up to the shutdown timeout for
  /// in-flight deliveries, and closes its components. Unfinished deliveries are reported as
  /// cancelled and are repeated by the next leader or after the next start.
  @Override
  public void close() {
    Duration timeout = options.configuration().limits().shutdown();
    Event.of("stopping")
        .with("patience_seconds", timeout.toSeconds())
        .info("shutting down; waiting for in-flight calls");
    web.stopping();
    zoneWatch.close();
    endFormation();
    boolean left = clusterService.takeLeave(REMOVAL_TIMEOUT);
    ClusterMember working = member;
    if (working != null) {
      working.retire(timeout);
    }
    watch.close();
    port.close();
    web.close();
    clusterService.close();
    if (working != null) {
      working.close();
    }
    tracing.close();
    discovery.close();
    link.close();
    diskWatch.close();
    store.close();
    running.clear();
    if (left) {
      directory.empty();
    }
    directory.close();
  }
}
