package io.scheduleddb.server.secret;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.FailStop;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.store.SecretStore;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.server.credentials.SecretKeys;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// Checks once a second, on the thread `secret-key-watch`, that this node can decrypt the stored
/// secrets. A node that can't decrypt them reports that it isn't ready and refuses to store
/// secrets. If it is the leader, it also transfers the leadership to a voter that can decrypt them.
/// It keeps replicating and voting.
///
/// The first check waits until the node has caught up with the leader, since the store of a new
/// member is empty. The node isn't ready until the first check has run.
public final class SecretKeyWatch implements AutoCloseable {
  private static final System.Logger LOG = System.getLogger(SecretKeyWatch.class.getName());
  private static final Duration PERIOD = Duration.ofSeconds(1);
  private static final Duration STARTUP_PERIOD = Duration.ofMillis(50);
  private static final Duration KEYS_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration TRANSFER_TIMEOUT = Duration.ofSeconds(3);

  private final UUID cluster;
  private final RatisReplicator replicator;
  private final PeerLink link;
  private final SecretKeys keys;
  private final SecretScan scan;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile boolean checked;
  private volatile @Nullable Thread thread;

  /// @param keys this node's own keys
  public SecretKeyWatch(
      UUID cluster,
      RatisReplicator replicator,
      PeerLink link,
      SecretStore.Reader store,
      SecretKeys keys,
      InstantSource clock) {
    this.cluster = cluster;
    this.replicator = replicator;
    this.link = link;
    this.keys = keys;
    this.scan = new SecretScan(store, keys, clock);
  }

  /// Connects the watch to the replicator and starts it.
  public void start(FailStop failStop) {
    replicator.troubleWhen(this::trouble);
    replicator.serveKeys(() -> {
      keys.reload();
      return new KeyReport(replicator.view().peer(), keys.keyIds(), trouble() == null).toBytes();
    });
    thread = Thread.ofPlatform().name("secret-key-watch").daemon().start(() -> run(failStop));
  }

  /// Returns this node's cipher, which stores only secrets that the other members can decrypt.
  public SecretCipher cipher() {
    return new ClusterCipher(keys, this::keyFor, null);
  }

  private void run(FailStop failStop) {
    try {
      if (awaitCatchUp()) {
        do {
          check();
        } while (!isClosedAfter(PERIOD));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException | Error e) {
      if (closed.getCount() > 0) {
        failStop.fail("the stored secrets can't be checked", e);
      }
    }
  }

  /// Waits until this node has caught up with the leader. Returns false if the watch is closed
  /// before that.
  private boolean awaitCatchUp() throws InterruptedException {
    CompletableFuture<Long> caughtUp = replicator.readable(Consistency.LEADER);
    while (!isClosedAfter(STARTUP_PERIOD)) {
      if (caughtUp.isCompletedExceptionally()) {
        caughtUp = replicator.readable(Consistency.LEADER);
      } else if (caughtUp.state() == CompletableFuture.State.SUCCESS) {
        return true;
      }
    }
    return false;
  }

  private boolean isClosedAfter(Duration wait) throws InterruptedException {
    return closed.await(wait.toNanos(), TimeUnit.NANOSECONDS);
  }

  private void check() {
    String before = scan.unreadable();
    try {
      scan.step();
      checked = true;
      String now = scan.unreadable();
      if (now != null && before == null) {
        Event.of("secrets-unreadable").with("secret", now).warn(unreadable(now));
      }
      if (now != null && replicator.view().leads()) {
        transferLeadership();
      }
    } catch (ProblemException e) {
      LOG.log(System.Logger.Level.DEBUG, "retrying in a second", e);
    }
  }

  private void transferLeadership() {
    MemberKeys.ask(cluster, replicator.view(), link, KEYS_TIMEOUT).stream()
        .filter(other -> other.member().votes() && other.canDecrypt())
        .filter(other -> !other.member().status().isImpaired())
        .findFirst()
        .ifPresent(
            other -> replicator.membership().transfer(other.member().id(), TRANSFER_TIMEOUT));
  }

  private @Nullable String trouble() {
    String name = scan.unreadable();
    if (name != null) {
      return unreadable(name);
    }
    return checked ? null : "this node is catching up with the leader";
  }

  private String unreadable(String name) {
    return "this node can't decrypt the stored secret \"%s\": %s"
        .formatted(
            name,
            keys.keyIds().isEmpty()
                ? "set SECRETS_KEY_FILE"
                : "add the key that encrypted it to SECRETS_KEY_FILE");
  }

  /// Returns the id of the key with which to encrypt the secret `name`. Throws if the secret must
  /// not be stored.
  private String keyFor(String name) {
    ClusterView view = replicator.view();
    List<MemberKeys> others = MemberKeys.ask(cluster, view, link, KEYS_TIMEOUT);
    String unreadable = scan.unreadable();
    // Allow replacing an unreadable secret, which is how an operator recovers if all nodes have
    // lost its key.
    if (unreadable != null
        && (others.stream().anyMatch(MemberKeys::canDecrypt) || !scan.isUnreadable(name))) {
      throw new ProblemException(Problem.Kind.CONFLICT, unreadable(unreadable));
    }
    ClusterView.Member self = view.member(view.peer());
    return new KeyChoice(self != null && self.votes(), others).among(keys.keyIds());
  }

  /// Stops the watch, and waits for a check in progress so that the store can be closed.
  @Override
  public void close() {
    closed.countDown();
    Thread running = thread;
    try {
      if (running != null) {
        running.join(TRANSFER_TIMEOUT);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
