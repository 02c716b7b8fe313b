package io.scheduleddb.server;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.Discovery;
import io.scheduleddb.api.cluster.NoRoomForCopyException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.log.Membership;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.cluster.ClusterFormation;
import io.scheduleddb.cluster.MemberClusterService;
import io.scheduleddb.cluster.node.ClusterOptions;
import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.SettingConflictException;
import io.scheduleddb.consensus.LocatedLink;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.consensus.RatisReplicatorBuilder;
import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.delivery.HttpCourier;
import io.scheduleddb.link.HttpPeerLink;
import io.scheduleddb.link.LinkOptions;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.server.config.Configuration;
import io.scheduleddb.server.config.ModuleOptionsFactory;
import io.scheduleddb.server.data.DataDirectory;
import io.scheduleddb.server.data.DiskCapacity;
import io.scheduleddb.server.data.DiskWatch;
import io.scheduleddb.server.data.ObsoleteData;
import io.scheduleddb.server.data.RaftPort;
import io.scheduleddb.server.data.TemporarySqliteStores;
import io.scheduleddb.server.integrity.DamageRecorder;
import io.scheduleddb.server.integrity.ReplicaStartup;
import io.scheduleddb.server.integrity.StoreVerifier;
import io.scheduleddb.server.process.PortWatch;
import io.scheduleddb.server.process.ProcessHalt;
import io.scheduleddb.server.secret.SecretKeyWatch;
import io.scheduleddb.storage.SpaceReclaimer;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.SqliteSnapshots;
import io.scheduleddb.web.RestServer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/// A node: the parts, put together in the order in which they need each other, and taken apart in
/// the opposite one. What needs a cluster, the [ClusterMember], comes when the cluster is known: at
/// once for a node that has been in one, else when one is found or founded.
final class Node implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger("scheduled-db");

  /// How long a stop waits for a log that is just being opened: what was begun can be closed only
  /// when it is there.
  private static final Duration FORMATION_ENDS = Duration.ofSeconds(15);

  /// How long a node that is scaled away waits to be removed: the leader waits 10 s, removes one
  /// after the other, when it goes itself another one waits 10 s again, and 10 s of the same
  /// answers make it certain.
  private static final Duration FAREWELL = Duration.ofSeconds(60);

  private final ModuleOptionsFactory options;
  private final FailStop failStop;
  private final ClusterClock clock = new ClusterClock(InstantSource.system(), System::nanoTime);
  private final DataDirectory directory;
  private final Tracing tracing;
  private final RestServer web;
  private final ReplicaStartup.Replica replica;
  private final SqliteJobStore store;
  private final StoreVerifier verifier;
  private final PeerLink link;
  private final Peer self;
  private final Discovery discovery;
  private final MemberClusterService clusterService;
  private final DiskWatch diskWatch;
  private final DiskCapacity disk;
  private final Snapshots snapshots;
  private final ReadinessWatch watch;
  private final PortWatch port;
  private final Thread formation;
  private final AtomicBoolean saidRemoved = new AtomicBoolean();
  private final Object looking = new Object();
  private boolean hasLooked;
  private volatile boolean stopping;
  private volatile @Nullable ClusterMember member;

  private Node(ModuleOptionsFactory options, FailStop exit) {
    this.options = options;
    Configuration configuration = options.configuration();
    DataDirectory found = DataDirectory.open(configuration);
    failStop = new DamageRecorder(found.quarantine(), exit);
    options.tellFiles();
    // First of all, so that the probes answer from the first second.
    tracing = options.tracing();
    web = RestServer.start(options.web(), tracing);
    port = PortWatch.start(configuration.http().host(), web.port(), failStop);
    web.telemetry().store().watchQuarantine(found.quarantine()::bytes);
    link =
        new LocatedLink(
            new HttpPeerLink(
                LinkOptions.of(configuration.cluster().token()).over(configuration.link()),
                web.telemetry().link()));
    replica =
        new ReplicaStartup(options, link, web.port(), failStop, web.telemetry().store())
            .open(found);
    directory = replica.directory();
    store = replica.store();
    verifier = new StoreVerifier(store, failStop);
    self = options.self(directory.peer(), RaftPort.of(configuration, directory), web.port());
    discovery = options.discovery(self);
    clusterService =
        new MemberClusterService(
            options.identity(self),
            directory.standing(),
            ClusterOptions.DEFAULT,
            clock,
            discovery,
            link,
            failStop);
    snapshots = verifier.guard(new SqliteSnapshots(store, directory.copies(), clock));
    diskWatch = DiskWatch.start(directory, new SpaceReclaimer(store, directory.copies()), failStop);
    disk =
        new DiskCapacity(
            directory.path(), configuration.limits().storage(), clock, diskWatch::footprint);
    web.introduce(clusterService);
    watch = new ReadinessWatch(this::readiness, this::shortage);
    formation = Thread.ofPlatform().name("formation").daemon().unstarted(this::form);
  }

  /// Starts a node; on return it answers requests about itself, and everything else as soon as it
  /// is a member of a cluster.
  static Node start(Configuration configuration, String version, FailStop failStop) {
    Node node = new Node(new ModuleOptionsFactory(configuration, version), failStop);
    node.formation.start();
    node.watch.start();
    if (!node.replica.verified()) {
      // Damage stops the node. Until the scan has finished, each row is verified when it is read.
      var _ = node.verifier.verifyInBackground();
    }
    return node;
  }

  private ReadinessWatch.Readiness readiness() {
    ClusterMember working = member;
    return new ReadinessWatch.Readiness(
        web.unready(), clusterService.waitingFor(), working == null ? null : working.trouble());
  }

  /// Why this node would refuse a job.
  private @Nullable String shortage() {
    ClusterMember working = member;
    String room = disk.shortage();
    if (room != null || working == null) {
      return room;
    }
    long most = options.configuration().limits().jobs();
    return working.jobs() < most ? null : "QUEUE_JOB_LIMIT: " + most;
  }

  private void form() {
    try {
      MembershipState state = directory.standing().standing();
      String hint = replica.leader();
      if (state.cluster() == null) {
        hint = look();
        state = directory.standing().standing();
      }
      endLooking();
      if (!stopping && !state.removed()) {
        begin(state, hint);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (SettingConflictException e) {
      ProcessHalt.halt(Main.WRONG_SETTING, String.valueOf(e.getMessage()));
    } catch (RuntimeException | Error e) {
      if (stopping) {
        LOG.log(Level.WARNING, "stopped while it started", e);
      } else {
        failStop.fail("could not start", e);
      }
    }
  }

  /// From here on the formation isn't interrupted any more: what is being opened is opened, and
  /// closed in order.
  private void endLooking() {
    synchronized (looking) {
      hasLooked = true;
      Thread.interrupted();
    }
  }

  /// Ends the looking for a cluster at once, or waits until the log is open.
  private void endFormation() {
    stopping = true;
    synchronized (looking) {
      if (!hasLooked) {
        formation.interrupt();
      }
    }
    try {
      formation.join(FORMATION_ENDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private @Nullable String look() throws InterruptedException {
    ClusterFormation looking =
        new ClusterFormation(
            options.identity(self),
            options.configuration().cluster().expect(),
            directory.standing(),
            discovery,
            link,
            ClusterOptions.DEFAULT);
    clusterService.forming(looking);
    return switch (looking.run()) {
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
            .info("this node joins a cluster that another told of");
        yield join.address();
      }
    };
  }

  /// @param hint the address of a node that knows the cluster; null when this one was in it before
  private void begin(MembershipState state, @Nullable String hint) {
    Scheduler whole =
        new Scheduler(
            options.scheduler(),
            store,
            web.telemetry().deliveries(),
            clock,
            RandomGenerator.getDefault(),
            new TemporarySqliteStores(directory.scratch()));
    RatisReplicator replicator = startLog(whole.stateMachine(), state, isFull(hint));
    directory.standing().markLogStarted();
    HttpCourier courier = new HttpCourier(options.courier(clock));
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
            replicator, courier, disk, tracing, secretKeys.cipher(), replicator.exchange());
    replicator.verifyWith(verifier::verifyInBackground);
    replicator.answerCalls(scheduler::answerHelper);
    replicator.handOverWhen(scheduler::isSettled);
    DispatchLoop loop = new DispatchLoop(scheduler, clock, failStop);
    loop.start();
    clusterService.run(replicator, replicator.membership(), hint, this::sayRemoved);
    member = new ClusterMember(replicator, courier, scheduler, loop, secretKeys);
    web.serve(
        new NodeServices(
            scheduler.services(),
            replicator,
            this::storage,
            replicator.linkHandler(),
            snapshots,
            clock));
  }

  private RatisReplicator startLog(StateMachine stateMachine, MembershipState state, boolean full) {
    return new RatisReplicatorBuilder(
            options.consensus(self, state, full, directory.raft(), clock),
            stateMachine,
            link,
            failStop)
        .telemetry(web.telemetry().log())
        .tracing(tracing)
        .capacity(disk)
        .onNoRoom(this::makeRoom)
        .holdsBack(clusterService::holdsBack)
        .onRemoved(this::sayRemoved)
        .start();
  }

  private void makeRoom(NoRoomForCopyException shortage) {
    if (directory.standing().standing().member()) {
      new ObsoleteData(directory.path())
          .restartIfItMakesRoom(shortage, store.reader().size().total(), failStop);
    }
  }

  /// Whether the cluster that this node was told of has as many voters as it may.
  private boolean isFull(@Nullable String hint) {
    try {
      return hint != null && link.self(hint).members().size() >= Membership.MAX_VOTERS;
    } catch (PeerLinkException | ProblemException e) {
      return false;
    }
  }

  /// The log and the cluster service learn of it each in its own way.
  private void sayRemoved() {
    if (saidRemoved.compareAndSet(false, true)) {
      Event.of("removed").warn("this node was removed from the cluster");
    }
  }

  private NodeServices.Storage storage() {
    JobStore.Size size = store.reader().size();
    DiskCapacity.Look now = disk.look();
    return new NodeServices.Storage(
        size.total(), size.log(), now.used(), now.limit(), now.shortage() != null);
  }

  int httpPort() {
    return web.port();
  }

  int raftPort() {
    return ModuleOptionsFactory.port(self);
  }

  /// Waits to be removed when this node won't be back (and leaves nothing behind then), hands the
  /// leadership over, lets deliveries under way end within the shutdown timeout, and closes
  /// everything. What doesn't end is told as cancelled and delivered again, by the next leader or
  /// after the next start.
  @Override
  public void close() {
    Duration patience = options.configuration().limits().shutdown();
    Event.of("stopping")
        .with("patience_seconds", patience.toSeconds())
        .info("deliveries under way are given time to end");
    web.stopping();
    endFormation();
    boolean left = clusterService.takeLeave(FAREWELL);
    ClusterMember working = member;
    if (working != null) {
      working.retire(patience);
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
    if (left) {
      directory.empty();
    }
    directory.close();
  }
}
