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

/// Tells each member once, when this node has started, at which IP address it is, and learns from
/// the answer where the others are. A node that comes back under its name at another address would
/// else be looked for at the old one for as long as name servers remember that, and a node that
/// doesn't lead would notice only when it is elected and reaches no majority.
///
/// What is told counts when the node answers there under its peer id: some addresses are good only
/// inside of a node's own network. The next start begins with what was known at the end of this one
/// ([PeerAddressFile]). A node also announces its shutdown ([PlannedShutdowns]). Everything on
/// virtual threads, [#answer] on any.
public final class AddressAnnouncer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(AddressAnnouncer.class);
  private static final Duration BETWEEN = Duration.ofMillis(500);

  /// The same once the members of the start are greeted: only new ones can be left.
  private static final Duration LATER = Duration.ofSeconds(5);

  private static final Duration PATIENCE = Duration.ofSeconds(1);

  /// How often a member is greeted that doesn't answer. It is down, and greets when it is back.
  private static final int ATTEMPTS = 60;

  /// The most greetings that wait at a time for their senders to become members.
  private static final int MAX_EARLY_GREETINGS = 64;

  private final ConsensusOptions options;
  private final RaftNode raft;
  private final MemberRoutes routes;
  private final PeerLink link;
  private final PeerNames names;
  private final PeerAddressFile file;
  private final Map<String, String> places = new ConcurrentHashMap<>();
  private final Set<String> greeted = ConcurrentHashMap.newKeySet();
  private final Set<String> greetedEarly = ConcurrentHashMap.newKeySet();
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
    int looks = 0;
    do {
      for (String peer : raft.others()) {
        if (greeted.add(peer)) {
          Thread.ofVirtual().name("greet " + peer).start(() -> greet(peer, before));
        }
      }
      looks++;
    } while (!isClosedAfter(looks < ATTEMPTS ? BETWEEN : LATER));
  }

  private boolean isClosedAfter(Duration pause) {
    try {
      return closed.await(pause.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private void greet(String peer, PeerAddresses before) {
    before.all().stream().filter(each -> each.peer().equals(peer)).forEach(this::learn);
    RaftPeerId id = RaftPeerId.valueOf(peer);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      if (isAnswered(routes.address(id), routes.raftAddress(id)) || isClosedAfter(BETWEEN)) {
        return;
      }
    }
  }

  private boolean isAnswered(@Nullable String address, @Nullable String raftAddress) {
    if (address == null || raftAddress == null) {
      return false;
    }
    String self = options.self().id();
    try {
      places.put(self, ownIp(raftAddress));
      PeerAddresses greeting = new PeerAddresses(options.cluster().toString(), places(), self, "");
      byte[] answer = link.send(address, PeerLink.Topic.PLACES, greeting.write(), PATIENCE).join();
      hear(PeerAddresses.read(answer));
      return true;
    } catch (CompletionException e) {
      // A node of the version before doesn't know the question.
      return e.getCause() instanceof ProblemException;
    } catch (IOException e) {
      LOG.debug("{} isn't found", address, e);
      return false;
    }
  }

  /// The IP address from which this node reaches another. Sends nothing.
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

  /// What this node answers to the greeting of another.
  public byte[] answer(PeerAddresses theirs) {
    hear(theirs);
    return new PeerAddresses(options.cluster().toString(), places()).write();
  }

  private void hear(PeerAddresses theirs) {
    List<String> others = raft.others();
    for (Place place : theirs.all()) {
      boolean started = place.peer().equals(theirs.started());
      boolean moved = !place.ip().equals(places.get(place.peer()));
      if (others.contains(place.peer()) && (started || moved)) {
        Thread.ofVirtual().name("find " + place.peer()).start(() -> learn(place));
      } else if (started
          && greetedEarly.size() < MAX_EARLY_GREETINGS
          && greetedEarly.add(place.peer())) {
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

  /// A new member can learn of its admission, and send its only greeting, before this node does.
  private void learnOnceMember(Place place) {
    for (int attempt = 0; attempt < ATTEMPTS && !isClosedAfter(BETWEEN); attempt++) {
      if (raft.others().contains(place.peer())) {
        learn(place);
        break;
      }
    }
    greetedEarly.remove(place.peer());
  }

  /// Connections to where a node was, or to the process that it was, are of no use any more.
  private void learn(Place place) {
    if (isThere(place)) {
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

  private boolean isThere(Place place) {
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
      LOG.debug("{} isn't at {}", place.peer(), place.ip(), e);
      return false;
    }
  }

  /// Checks an announced address for as long as it overrides DNS.
  private void dropIfStale(Place place, NodeAddress address, InetAddress ip) {
    StaleAddressCheck check = new StaleAddressCheck(link);
    while (!isClosedAfter(PATIENCE) && names.overrides(address.host(), ip)) {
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
            .map(address -> link.send(address, PeerLink.Topic.PLACES, message, PATIENCE))
            .toArray(CompletableFuture[]::new);
    // A member that misses the announcement only logs more.
    CompletableFuture.allOf(sent).exceptionally(_ -> null).join();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
