package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.NoRoomForCopyException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.CopyMark;
import io.scheduleddb.consensus.logfile.InstallMark;
import io.scheduleddb.consensus.replication.FatalErrors;
import io.scheduleddb.consensus.replication.LogApplier;
import io.scheduleddb.consensus.replication.LogApplier.Step;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Catches up a node that is behind the start of the leader's log, by replacing its store with a
/// copy of the leader's. Runs one installation at a time on the thread `snapshot-installer`.
///
/// ## Order of steps
///
/// As soon as Ratis learns that a snapshot is installed, it asynchronously drops the log up to that
/// position. Those entries may have been acknowledged, so the store that replaces them must be
/// durable first. The order is therefore: write the [InstallMark], replace the store, notify Ratis.
/// Entries that Ratis has queued for the applier in the meantime are older than the copy and are
/// skipped.
///
/// ## Who verifies
///
/// This node verifies the copy, so the leader is first asked not to verify its store. If the copy
/// is unusable, the next request lets the leader verify, and a damaged leader stops. An unusable
/// copy of a verified store stops this node instead.
///
/// ## When no download is needed
///
/// Ratis also requests a snapshot in one case where this node isn't actually behind: this node has
/// the first entry of the leader's log, but the leader has dropped the preceding entry, which the
/// leader needs for Raft's consistency check. This node then reports its own store as the snapshot.
///
/// ## When the leader changes
///
/// Ratis checks the result of an installation only when a leader repeats the request, and rejects
/// all entries until then. A newly elected leader whose log reaches further back sees no need for a
/// snapshot, and never sends that request. This node therefore repeats the request on the leader's
/// behalf ([Requester]) until Ratis has accepted the result.
public final class SnapshotInstaller implements AutoCloseable {
  // The logger name appears in logs, so it is independent of the class name.
  private static final Logger LOG =
      LoggerFactory.getLogger("io.scheduleddb.consensus.SnapshotInstaller");

  /// The delay before a failure is reported, because Ratis retries immediately afterward.
  private static final int RETRY_DELAY_SECONDS = 2;

  /// The delay before a failure is reported if the disk is full. It is longer because each attempt
  /// makes the leader read its store.
  private static final int NO_ROOM_RETRY_DELAY_SECONDS = 15;

  /// How long to wait for the leader to repeat its request, which normally takes milliseconds.
  private static final int LEADER_WAIT_SECONDS = 1;

  private final StateMachine stateMachine;
  private final LogApplier applier;
  private final PeerLink link;
  private final InstallMark mark;
  private final CopyMark copied;
  private final Path incoming;
  private final Consumer<Path> preparation;
  private final FatalErrors failure;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Requester requester = _ -> {};
  private volatile Consumer<NoRoomForCopyException> noRoom = _ -> {};
  private volatile BooleanSupplier isUseless = () -> false;
  private long nextRequestNanos = System.nanoTime();
  private volatile boolean inProgress;
  private volatile boolean leaderMustVerify;

  /// Sends Ratis a snapshot request, as the leader does.
  public interface Requester {
    /// @param first the first entry that the leader could send
    void ask(long first) throws IOException;
  }

  /// @param preparation verifies and migrates a copy, and throws if it is unusable
  public SnapshotInstaller(
      ConsensusOptions options,
      StateMachine stateMachine,
      PeerLink link,
      LogApplier applier,
      Consumer<Path> preparation,
      FatalErrors failure) {
    this.stateMachine = stateMachine;
    this.link = link;
    this.applier = applier;
    this.preparation = preparation;
    this.failure = failure;
    this.mark = new InstallMark(options.raftDirectory());
    this.copied = new CopyMark(options.raftDirectory());
    this.incoming = options.raftDirectory().resolveSibling("incoming.db");
  }

  /// Sets the handler to call when the disk has no room for the download.
  public void onNoRoom(Consumer<NoRoomForCopyException> handler) {
    noRoom = handler;
  }

  /// Sets the function that sends snapshot requests to Ratis.
  public void askBy(Requester sender) {
    requester = sender;
  }

  /// Delays installations while a copy would only fill the disk further, and burden the leader.
  public void delayWhile(BooleanSupplier isUseless) {
    this.isUseless = isUseless;
  }

  /// Installs a copy that includes the entry `index`, even if the leader still has the log. Called
  /// repeatedly by one thread, which it can block.
  public void requestCopy(long index) {
    if (!inProgress && System.nanoTime() - nextRequestNanos >= 0) {
      nextRequestNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(NO_ROOM_RETRY_DELAY_SECONDS);
      try {
        requester.ask(index + 1);
      } catch (IOException | RuntimeException e) {
        LOG.debug("Ratis has refused the request for a snapshot", e);
      }
    }
  }

  /// Returns whether an installation is in progress and not delayed. This node then receives no
  /// entries.
  boolean isAtWork() {
    return inProgress && !isUseless.getAsBoolean();
  }

  /// Records that Ratis has accepted the snapshot and will continue with the entries that follow
  /// it.
  void taken() {
    inProgress = false;
  }

  /// Prepares this node to continue with a log that begins at `first`. Completes with the store's
  /// new position, or with null if the log can be sent from its beginning. Ratis doesn't call again
  /// until the future has completed. Doesn't block.
  ///
  /// @param leader the HTTP address of the leader
  public CompletableFuture<@Nullable TermIndex> install(String leader, long first) {
    if (first <= 0) {
      return CompletableFuture.completedFuture(null);
    }
    inProgress = true;
    CompletableFuture<@Nullable TermIndex> installed = new CompletableFuture<>();
    Thread.ofPlatform()
        .name("snapshot-installer")
        .daemon()
        .start(() -> install(leader, first, installed));
    return installed;
  }

  private void install(
      String leader, long first, CompletableFuture<@Nullable TermIndex> installed) {
    while (isUseless.getAsBoolean()) {
      if (isClosedAfter(LEADER_WAIT_SECONDS)) {
        return;
      }
    }
    try {
      LogPosition now =
          applier.applied().index() + 1 >= first
              ? checkpointOwnStore()
              : installCopy(leader, first);
      installed.complete(TermIndex.valueOf(now.term(), now.index()));
      awaitAccepted(now.index() + 1);
    } catch (NoRoomForCopyException e) {
      Event.of("snapshot-no-room")
          .with("from", leader)
          .with("missing_bytes", e.missingBytes())
          .warn(String.valueOf(e.getMessage()));
      noRoom.accept(e);
      var _ = isClosedAfter(NO_ROOM_RETRY_DELAY_SECONDS);
      inProgress = false;
      installed.completeExceptionally(e);
    } catch (RuntimeException | IOException e) {
      LOG.warn("Cannot install a snapshot from {}; retrying shortly: {}", leader, e.toString());
      var _ = isClosedAfter(RETRY_DELAY_SECONDS);
      inProgress = false;
      installed.completeExceptionally(e);
    }
  }

  private void awaitAccepted(long next) {
    while (!isClosedAfter(LEADER_WAIT_SECONDS) && inProgress) {
      try {
        requester.ask(next);
      } catch (IOException | RuntimeException e) {
        LOG.debug("Ratis has not accepted the installed snapshot yet", e);
      }
    }
  }

  private boolean isClosedAfter(int seconds) {
    try {
      return closed.await(seconds, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  private LogPosition checkpointOwnStore() {
    return onApplier(() -> {
      // Entries without commands don't advance the store's position, but the leader may have
      // compacted its log up to such an entry. The reported position must include these entries, or
      // the leader would keep requesting a snapshot forever.
      LogPosition applied = applier.applied();
      if (stateMachine.applied().index() < applied.index()) {
        stateMachine.apply(List.of(new LogEntry(applied, Instant.EPOCH, List.of())));
      }
      LogPosition durable = stateMachine.checkpoint();
      mark.write(durable);
      return durable;
    });
  }

  private LogPosition installCopy(String leader, long first) throws IOException {
    Files.deleteIfExists(incoming);
    LOG.info("The leader's log begins at index {}; downloading a snapshot from {}", first, leader);
    LogPosition copy = download(leader);
    if (copy.index() + 1 < first) {
      Files.deleteIfExists(incoming);
      throw new IllegalStateException(
          "the snapshot ends at " + copy + ", but the leader's log begins at " + first);
    }
    prepareCopy(leader);
    LogPosition now = onApplier(() -> installCopy(copy));
    if (!now.equals(copy)) {
      // The copy is from a stale leader. Never roll back: applied entries were acknowledged.
      throw new IllegalStateException(
          "the snapshot ends at " + copy + ", but this node has already applied " + now);
    }
    Event.of("snapshot-installed")
        .with("term", copy.term())
        .with("index", copy.index())
        .with("from", leader)
        .info("installed a snapshot from the leader");
    return copy;
  }

  private void prepareCopy(String leader) throws IOException {
    try {
      preparation.accept(incoming);
      leaderMustVerify = false;
    } catch (RuntimeException e) {
      Files.deleteIfExists(incoming);
      if (leaderMustVerify) {
        failure.fail("cannot install the snapshot from " + leader, e);
      }
      leaderMustVerify = true;
      throw e;
    }
  }

  /// Downloads the leader's store, however long the leader needs to verify and copy it.
  private LogPosition download(String leader) {
    while (true) {
      try {
        return leaderMustVerify
            ? link.download(leader, incoming)
            : link.downloadUnverified(leader, incoming);
      } catch (ProblemException e) {
        boolean preparing = e.problem().detail().equals(Snapshots.STILL_PREPARING.detail());
        if (!preparing || closed.getCount() == 0) {
          throw e;
        }
        LOG.info("{} is still verifying and copying its store", leader);
      }
    }
  }

  /// Installs the copy unless it is older than the store. Returns the resulting applied position.
  private LogPosition installCopy(LogPosition copy) {
    LogPosition applied = applier.applied();
    if (copy.index() < applied.index()) {
      return applied;
    }
    mark.write(copy);
    copied.set();
    stateMachine.replaceWith(incoming);
    LogPosition now = stateMachine.applied();
    Invariant.check(now.equals(copy), "position of the copy " + copy, now);
    applier.jumped(copy);
    return copy;
  }

  /// Runs `work` on the applier thread, after all queued steps. An exception ends the process, like
  /// any other failure on that thread.
  private LogPosition onApplier(Supplier<LogPosition> work) {
    CompletableFuture<LogPosition> done = new CompletableFuture<>();
    applier.add(new Step.Action(() -> done.complete(work.get())));
    return done.join();
  }

  @Override
  public void close() {
    closed.countDown();
  }
}
