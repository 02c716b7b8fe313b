package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.consensus.address.NodeAddress;
import io.scheduleddb.consensus.address.PeerAddressFile;
import io.scheduleddb.consensus.address.PeerAddresses;
import io.scheduleddb.consensus.address.PeerAddresses.Place;
import io.scheduleddb.consensus.address.PeerNames;
import io.scheduleddb.consensus.address.PlannedShutdowns;
import io.scheduleddb.consensus.address.StaleAddressCheck;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.MemberRoutes;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Announces this node's IP address to each member once after startup, and learns the other
/// addresses from the responses. Without this, a node that restarts under the same name at a new
/// address would be unreachable until DNS caches expire. The other followers wouldn't notice the
/// stale address until one of them became the leader and failed to reach a majority.
///
/// An announced address is used only if the node responds there with its peer ID, because some
/// addresses are valid only inside a node's own network. The known addresses are stored for the
/// next startup ([PeerAddressFile]). A node also announces its shutdown ([PlannedShutdowns]). The
/// work runs on virtual threads; [#respond] is thread-safe.
public final class AddressAnnouncer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AddressAnnouncer.class);
  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);

  /// The interval after the startup phase, when only new members can still need an announcement.
  private static final Duration IDLE_INTERVAL = Duration.ofSeconds(5);

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /// The maximum number of announcements to an unresponsive member. Such a member is down, and will
  /// announce itself when it restarts.
  private static final int ATTEMPTS = 60;

  /// The maximum number of announcements that are kept from nodes that aren't members yet.
  private static final int MAX_EARLY_ANNOUNCEMENTS = 64;

  private final ConsensusOptions options;
  private final RaftNode raft;
  private final MemberRoutes routes;
  private final PeerLink link;
  private final PeerNames names;
  private final PeerAddressFile file;
  private final Map<String, String> places = new ConcurrentHashMap<>();
  private final Set<String> announcedTo = ConcurrentHashMap.newKeySet();
  private final Set<String> earlySenders = ConcurrentHashMap.newKeySet();
  private final Set<Place> watched = ConcurrentHashMap.newKeySet();
  private final PlannedShutdowns shutdowns = new PlannedShutdowns(System::nanoTime);
  private final CountDownLatch closed = new CountDownLatch(1);

  public AddressAnnouncer(
      ConsensusOptions options,
      RaftNode raft,
      MemberRoutes routes,
      PeerLink link,
      PeerNames names) {
    this.options = options;
    this.raft = raft;
    this.routes = routes;
    this.link = link;
    this.names = names;
    this.file = new PeerAddressFile(options.raftDirectory());
  }

  /// Returns the members that have announced their shutdown.
  public PlannedShutdowns shutdowns() {
    return shutdowns;
  }

  public void start() {
    Thread.ofVirtual().name("greeting").start(this::run);
  }

  private void run() {
    PeerAddresses before = file.read();
    int rounds = 0;
    do {
      for (String peer : raft.others()) {
        if (announcedTo.add(peer)) {
          Thread.ofVirtual().name("greet " + peer).start(() -> announceTo(peer, before));
        }
      }
      rounds++;
    } while (!isClosedAfter(rounds < ATTEMPTS ? RETRY_INTERVAL : IDLE_INTERVAL));
  }

  private boolean isClosedAfter(Duration delay) {
    try {
      return closed.await(delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private void announceTo(String peer, PeerAddresses before) {
    before.all().stream().filter(each -> each.peer().equals(peer)).forEach(this::learn);
    RaftPeerId id = RaftPeerId.valueOf(peer);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (tryAnnounce(routes.address(id), routes.raftAddress(id))
          || isClosedAfter(RETRY_INTERVAL)) {
        return;
      }
    }
  }

  private boolean tryAnnounce(@Nullable String address, @Nullable String raftAddress) {
    if (address == null || raftAddress == null) {
      return false;
    }
    String self = options.self().id();
    try {
      places.put(self, ownIp(raftAddress));
      PeerAddresses announcement =
          new PeerAddresses(options.cluster().toString(), places(), self, "");
      byte[] response =
          link.send(address, PeerLink.Topic.PLACES, announcement.write(), TIMEOUT).join();
      receive(PeerAddresses.read(response));
      return true;
    } catch (CompletionException e) {
      // A node of an older version rejects the request; don't retry.
      return e.getCause() instanceof ProblemException;
    } catch (IOException e) {
      LOG.debug("Cannot find a route to {}", address, e);
      return false;
    }
  }

  /// Returns the local IP address from which this node reaches `other`. Sends no packets.
  private String ownIp(String other) throws IOException {
    try (DatagramSocket socket = new DatagramSocket(new InetSocketAddress(options.bindHost(), 0))) {
      socket.connect(names.lookUp(NodeAddress.of(other)).iterator().next());
      return socket.getLocalAddress().getHostAddress();
    }
  }

  private List<Place> places() {
    return places.entrySet().stream()
        .map(each -> new Place(each.getKey(), each.getValue()))
        .toList();
  }

  /// Handles another node's announcement and returns the addresses that this node knows.
  public byte[] respond(PeerAddresses theirs) {
    receive(theirs);
    return new PeerAddresses(options.cluster().toString(), places()).write();
  }

  private void receive(PeerAddresses theirs) {
    List<String> others = raft.others();
    for (Place place : theirs.all()) {
      boolean started = place.peer().equals(theirs.started());
      boolean moved = !place.ip().equals(places.get(place.peer()));
      if (others.contains(place.peer()) && (started || moved)) {
        Thread.ofVirtual().name("find " + place.peer()).start(() -> learn(place));
      } else if (started
          && earlySenders.size() < MAX_EARLY_ANNOUNCEMENTS
          && earlySenders.add(place.peer())) {
        Thread.ofVirtual().name("await " + place.peer()).start(() -> learnOnceMember(place));
      }
    }
    shutdowns.started(theirs.started());
    if (others.contains(theirs.stopping())) {
      shutdowns.stopping(theirs.stopping());
      Event.of("member-stopping")
          .with("member", theirs.stopping())
          .info("another member is shutting down");
    }
  }

  /// Waits for the sender of an announcement to become a member, and then learns its address. A new
  /// member may send its only announcement before this node knows that the member was added.
  private void learnOnceMember(Place place) {
    for (int attempt = 0; attempt < ATTEMPTS && !isClosedAfter(RETRY_INTERVAL); attempt++) {
      if (raft.others().contains(place.peer())) {
        learn(place);
        break;
      }
    }
    earlySenders.remove(place.peer());
  }

  /// Verifies and records an address, and replaces connections to the old address or process.
  private void learn(Place place) {
    if (verifyAndUse(place)) {
      remember(place);
      raft.renewChannel(place.peer());
    }
  }

  private synchronized void remember(Place place) {
    if (!place.ip().equals(places.put(place.peer(), place.ip()))) {
      List<String> members = raft.others();
      places.keySet().removeIf(id -> !id.equals(options.self().id()) && !members.contains(id));
      file.write(new PeerAddresses(options.cluster().toString(), places()));
    }
  }

  private boolean verifyAndUse(Place place) {
    String stored = routes.address(RaftPeerId.valueOf(place.peer()));
    if (stored == null) {
      return false;
    }
    try {
      NodeAddress known = NodeAddress.of(stored);
      InetAddress ip = InetAddress.ofLiteral(place.ip());
      if (!link.self(known.at(ip).toString()).peer().id().equals(place.peer())) {
        return false;
      }
      if (!known.isLiteral()) {
        names.tell(known.host(), ip);
        if (watched.add(place)) {
          Thread.ofVirtual().name("verify " + known).start(() -> dropIfStale(place, known, ip));
        }
      }
      return true;
    } catch (PeerLinkException | ProblemException | IllegalArgumentException e) {
      LOG.debug("{} does not respond at {}", place.peer(), place.ip(), e);
      return false;
    }
  }

  /// Monitors an announced address for as long as it overrides DNS, and discards the address if it
  /// becomes stale.
  private void dropIfStale(Place place, NodeAddress address, InetAddress ip) {
    StaleAddressCheck check = new StaleAddressCheck(link);
    while (!isClosedAfter(TIMEOUT) && names.overrides(address.host(), ip)) {
      if (check.isStale(place.peer(), address, ip)) {
        names.forget(address.host(), ip);
      }
    }
    watched.remove(place);
  }

  /// Notifies the other members that this node is shutting down. Waits for at most a second.
  public void announceShutdown() {
    String self = options.self().id();
    shutdowns.stopping(self);
    byte[] message = new PeerAddresses(options.cluster().toString(), List.of(), "", self).write();
    CompletableFuture<?>[] sent =
        raft.others().stream()
            .map(peer -> routes.address(RaftPeerId.valueOf(peer)))
            .filter(Objects::nonNull)
            .map(address -> link.send(address, PeerLink.Topic.PLACES, message, TIMEOUT))
            .toArray(CompletableFuture[]::new);
    // Ignore failures. A member that misses the announcement only logs more warnings.
    CompletableFuture.allOf(sent).exceptionally(_ -> null).join();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
