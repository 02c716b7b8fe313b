package io.scheduleddb.consensus.ratis;

import io.scheduleddb.api.Event;
import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.cluster.NoRoomForCopyException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.logfile.CopyMark;
import io.scheduleddb.consensus.logfile.InstallMark;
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
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Brings in a node that the leader's log doesn't reach back to: downloads a copy of the leader's
/// store and puts it in the place of this node's, on the thread `snapshot-installer`, one at a
/// time.
///
/// ## The order
///
/// When Ratis hears that a snapshot is installed it drops the log up to there at once, beside
/// everything else. Entries of that log may have been acknowledged, so the store that replaces them
/// has to be durable before: first the mark ([InstallMark]), then the store, then the news. What
/// the thread of Ratis has handed to the applier meanwhile is older than the copy, and skipped.
///
/// ## A leader that has just what is missing
///
/// Ratis asks for a snapshot, too, when this node has the first entry of the leader's log but not
/// the leader what is before it to compare. Then nothing needs to be downloaded: this node names
/// its own store as the snapshot. One that ends right before that entry needs a copy
/// ([SnapshotNoticeFilter]).
///
/// ## A leader that doesn't ask again
///
/// Ratis looks at what came of it only when a leader asks for a snapshot once more, and refuses all
/// entries until then. Another leader, elected meanwhile, whose log reaches further back, never
/// does. So this node asks itself in the leader's name ([Asking]), until Ratis has taken what is
/// there.
public final class SnapshotInstaller implements AutoCloseable {
  // Logs show this name: it stays when the class gets another.
  private static final Logger LOG =
      LoggerFactory.getLogger("io.scheduleddb.consensus.SnapshotInstaller");

  /// Between a failure and the next attempt, which Ratis asks for as soon as this one has failed.
  private static final int PAUSE_SECONDS = 2;

  /// The same when this node has no room, because each attempt makes the leader read its store.
  private static final int NO_ROOM_PAUSE_SECONDS = 15;

  /// Leaders ask again within milliseconds.
  private static final int LEADER_SECONDS = 1;

  private final StateMachine stateMachine;
  private final LogApplier applier;
  private final PeerLink link;
  private final InstallMark mark;
  private final CopyMark copied;
  private final Path incoming;
  private final CountDownLatch closed = new CountDownLatch(1);
  private volatile Asking asking = _ -> {};
  private volatile Consumer<NoRoomForCopyException> noRoom = _ -> {};
  private volatile boolean underWay;

  /// Asks Ratis for a snapshot, as the leader does.
  public interface Asking {
    /// @param first the first entry that the leader could send
    void ask(long first) throws IOException;
  }

  public SnapshotInstaller(
      ConsensusOptions options, StateMachine stateMachine, PeerLink link, LogApplier applier) {
    this.stateMachine = stateMachine;
    this.link = link;
    this.applier = applier;
    this.mark = new InstallMark(options.raftDirectory());
    this.copied = new CopyMark(options.raftDirectory());
    this.incoming = options.raftDirectory().resolveSibling("incoming.db");
  }

  /// Sets who is notified when the disk has no room for the download.
  public void onNoRoom(Consumer<NoRoomForCopyException> handler) {
    noRoom = handler;
  }

  /// Sets how Ratis is asked.
  public void askBy(Asking way) {
    asking = way;
  }

  /// Whether this node gets no entries of the log because its store is being taken over.
  boolean isUnderWay() {
    return underWay;
  }

  /// Ratis goes on behind what was installed.
  void taken() {
    underWay = false;
  }

  /// Sees to it that this node can go on with a log that begins at `first`. Completes with what its
  /// store holds then; with null when the log can be sent from its beginning. Ratis asks again only
  /// after the future has completed. Doesn't block.
  ///
  /// @param leader the HTTP address of the leader
  public CompletableFuture<@Nullable TermIndex> install(String leader, long first) {
    if (first <= 0) {
      return CompletableFuture.completedFuture(null);
    }
    underWay = true;
    CompletableFuture<@Nullable TermIndex> installed = new CompletableFuture<>();
    Thread.ofPlatform()
        .name("snapshot-installer")
        .daemon()
        .start(() -> install(leader, first, installed));
    return installed;
  }

  private void install(
      String leader, long first, CompletableFuture<@Nullable TermIndex> installed) {
    try {
      LogPosition now =
          applier.applied().index() + 1 >= first ? offerOwn() : takeOver(leader, first);
      installed.complete(TermIndex.valueOf(now.term(), now.index()));
      awaitTaken(now.index() + 1);
    } catch (NoRoomForCopyException e) {
      Event.of("snapshot-no-room")
          .with("from", leader)
          .with("missing_bytes", e.missingBytes())
          .warn(String.valueOf(e.getMessage()));
      noRoom.accept(e);
      var _ = isClosedAfter(NO_ROOM_PAUSE_SECONDS);
      underWay = false;
      installed.completeExceptionally(e);
    } catch (RuntimeException | IOException e) {
      LOG.warn("The store of {} can't be had, trying again soon: {}", leader, e.toString());
      var _ = isClosedAfter(PAUSE_SECONDS);
      underWay = false;
      installed.completeExceptionally(e);
    }
  }

  private void awaitTaken(long next) {
    while (!isClosedAfter(LEADER_SECONDS) && underWay) {
      try {
        asking.ask(next);
      } catch (IOException | RuntimeException e) {
        LOG.debug("Ratis doesn't take what was installed yet", e);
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

  private LogPosition offerOwn() {
    return onApplier(() -> {
      // Entries without commands don't move the store, and the leader may have cut the log behind
      // one: what it is told must reach up to there, or it would ask for ever.
      LogPosition applied = applier.applied();
      if (stateMachine.applied().index() < applied.index()) {
        stateMachine.apply(List.of(new LogEntry(applied, Instant.EPOCH, List.of())));
      }
      LogPosition durable = stateMachine.checkpoint();
      mark.write(durable);
      return durable;
    });
  }

  private LogPosition takeOver(String leader, long first) throws IOException {
    Files.deleteIfExists(incoming);
    LOG.info("The leader's log begins at {}: getting its store from {}", first, leader);
    LogPosition copy = link.download(leader, incoming);
    if (copy.index() + 1 < first) {
      Files.deleteIfExists(incoming);
      throw new IllegalStateException("the copy holds " + copy + ", the log begins at " + first);
    }
    LogPosition now = onApplier(() -> takeOver(copy));
    if (!now.equals(copy)) {
      // From a leader of the past. Never back: what is applied here was answered.
      throw new IllegalStateException("the copy holds " + copy + ", applied is " + now);
    }
    Event.of("snapshot-installed")
        .with("term", copy.term())
        .with("index", copy.index())
        .with("from", leader)
        .info("the store of another node was taken over");
    return copy;
  }

  /// Returns what is applied then, which is more than the copy holds when that is too old.
  private LogPosition takeOver(LogPosition copy) {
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

  /// Runs `work` on the thread that applies, behind everything that was handed over before. What it
  /// throws ends the process, as everything that goes wrong there does.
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
