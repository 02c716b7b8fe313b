package io.scheduleddb.consensus;

import static io.scheduleddb.consensus.StagedPeer.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.consensus.ratis.RatisMeters;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotResult;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Stages the orders of events in which Ratis alone breaks a rule of Raft. The node starts as a
/// follower of `a` in term 1, with one entry, which names the voters.
///
/// Never rerun: one failure is evidence that an acknowledged entry can be lost.
class RaftSafetyTest {
  private static final int ALL_SYNCS = 1_000;

  private final Semaphore syncs = new Semaphore(0);
  private StagedFollower node;
  private StagedPeer a;
  private StagedPeer b;
  private LogEntryProto first;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new StagedFollower(directory);
    a = node.connect("a");
    b = node.connect("b");
    first = node.configuration(1, 0, "a", "b");
    assertTrue(isAcknowledged(a.append(1, null, first)));
  }

  @AfterEach
  void stop() throws IOException {
    syncs.release(ALL_SYNCS);
    node.close();
  }

  @Test
  void doesNotBothAcknowledgeAnEntryAndElectACandidateThatLacksIt() throws Exception {
    var reply = appendDuringPreVote(entry(1, 1));

    boolean voted = b.requestVote(2, first);

    assertTrue(isAcknowledged(reply));
    assertFalse(voted);
  }

  @Test
  void keepsTheNewLeadersEntryWhenAnAppendOfTheOldLeaderIsUnderWay() throws Exception {
    var stale = appendDuringPreVote(entry(1, 1));

    assertTrue(isAcknowledged(b.append(2, first, entry(2, 1))));
    stale.join();

    assertEquals(2, node.log().getTermIndex(1).getTerm());
  }

  @Test
  void acknowledgesARepeatedEntryOnlyAfterItsSync() {
    holdSyncs();
    var _ = a.append(1, first, entry(1, 1));
    awaitHeldSync();

    StagedPeer reconnected = node.connect("a");
    var synced = syncedAtReply(reconnected.append(1, first, entry(1, 1)));
    reconnected.awaitHandled(1);
    reconnected.awaitHandled(1);
    syncs.release(ALL_SYNCS);

    assertEquals(1, synced.join());
  }

  @Test
  void acknowledgesAnEntryThatReplacesOthersOnlyAfterItsSync() {
    holdSyncs();
    var _ = a.append(1, first, entry(1, 1));
    awaitHeldSync();
    var synced = syncedAtReply(b.append(2, first, entry(2, 1)));
    var _ = b.append(2, entry(2, 1), entry(2, 2));
    b.awaitHandled(2);

    syncs.release();
    Await.SHORT.until("the first sync has ended", () -> syncs.availablePermits() == 0);
    awaitHeldSync();
    b.awaitHandled(2);
    syncs.release(ALL_SYNCS);

    assertTrue(synced.join() >= 1, "synced up to " + synced.join());
  }

  @Test
  void continuesALogThatExtendsBeyondAnInstalledSnapshot() {
    applyTwoOfThreeEntries();

    installOwnStore();

    assertEquals(3, node.log().getFlushIndex());
    assertTrue(isAcknowledged(a.append(1, entry(1, 3), entry(1, 4))));
  }

  @Test
  void acceptsNoSnapshotWhileEntriesAreQueued() {
    applyTwoOfThreeEntries();
    holdSyncs();
    var _ = a.append(1, entry(1, 3), entry(1, 4));
    awaitHeldSync();
    var queued = a.append(1, entry(1, 4), entry(1, 5));
    a.awaitHandled(1);

    assertThrows(CompletionException.class, this::installOwnStore);
    syncs.release(ALL_SYNCS);

    assertTrue(isAcknowledged(queued));
  }

  @Test
  void adoptsAConfigurationThatReplacesAnEntry() {
    assertTrue(isAcknowledged(a.append(1, first, entry(1, 1))));

    assertTrue(isAcknowledged(b.append(2, first, node.configuration(2, 1, "a", "b", "c"))));

    assertEquals(List.of("a", "b", "c", "self"), node.voters());
  }

  @Test
  void keepsItsConfigurationWhenAnEarlierEntryIsRepeated() {
    LogEntryProto grown = node.configuration(1, 2, "a", "b", "c");
    assertTrue(isAcknowledged(a.append(1, first, entry(1, 1), grown)));

    assertTrue(isAcknowledged(a.append(1, first, entry(1, 1))));

    assertEquals(List.of("a", "b", "c", "self"), node.voters());
  }

  @Test
  void ignoresTheConfigurationInASnapshotNotificationOfAnOldLeader() {
    assertTrue(isAcknowledged(b.append(2, first, node.configuration(2, 1, "a", "b", "c"))));

    assertEquals(InstallSnapshotResult.NOT_LEADER, a.notifyOfSnapshot(1, 5, first));

    assertEquals(List.of("a", "b", "c", "self"), node.voters());
  }

  @Test
  void acknowledgesNothingInATermThatItCouldNotStore() throws IOException {
    breakTermFile();
    // A failure can close the connection.
    assertThrows(CompletionException.class, () -> node.connect("b").requestVote(2, first));

    assertThrows(CompletionException.class, () -> b.append(2, first, entry(2, 1)).join());
    assertTrue(node.failed.isDone());
  }

  @Test
  void stopsIfItCannotStoreItsOwnVote() throws Exception {
    assertTrue(isAcknowledged(a.append(1, first, node.configuration(1, 1))));
    breakTermFile();

    node.timeOut();

    Await.SHORT.until("the node reports a failure", node.failed::isDone);
  }

  @Test
  void doesNotAdvanceItsTermWhileItHandlesARequest() throws Exception {
    assertTrue(isAcknowledged(a.append(1, first, node.configuration(1, 1))));

    synchronized (node.division) {
      node.timeOut();
      Await.SHORT.until("the election waits for the lock", this::isElectionBlocked);
      assertEquals(1, node.division.getInfo().getCurrentTerm());
    }

    Await.SHORT.until("the node leads", () -> node.division.getInfo().isLeaderReady());
  }

  private CompletableFuture<AppendEntriesReplyProto> appendDuringPreVote(LogEntryProto entry)
      throws Exception {
    node.timeOut();
    node.awaitConnection();
    var reply = a.append(1, first, entry);
    node.awaitFollowing();
    return reply;
  }

  private void applyTwoOfThreeEntries() {
    a.commitIndex = 2;
    assertTrue(isAcknowledged(a.append(1, first, entry(1, 1), entry(1, 2), entry(1, 3))));
    Await.SHORT.until(
        "entry 2 is applied", () -> node.division.getInfo().getLastAppliedIndex() == 2);
  }

  /// Asks for a snapshot that the node's own store satisfies, until Ratis has accepted it.
  private void installOwnStore() {
    StagedPeer leader = node.connect("a");
    Await.SHORT.until(
        "the snapshot is installed",
        () -> leader.notifyOfSnapshot(1, 2, first) != InstallSnapshotResult.IN_PROGRESS);
  }

  private static boolean isAcknowledged(CompletableFuture<AppendEntriesReplyProto> reply) {
    return reply.join().getResult() == AppendResult.SUCCESS;
  }

  /// Makes each sync of the log last until it gets a permit.
  private void holdSyncs() {
    RatisMeters.onSync(node.log(), _ -> syncs.acquireUninterruptibly());
  }

  private void awaitHeldSync() {
    Await.SHORT.until("a sync is under way", syncs::hasQueuedThreads);
  }

  /// Returns the index up to which the log is synced when the acknowledgment arrives.
  private CompletableFuture<Long> syncedAtReply(CompletableFuture<AppendEntriesReplyProto> reply) {
    return reply.thenApply(arrived -> {
      assertEquals(AppendResult.SUCCESS, arrived.getResult());
      return node.log().getFlushIndex();
    });
  }

  /// Puts a directory where Ratis writes the next term and vote.
  private void breakTermFile() throws IOException {
    Files.createDirectories(node.options.segments().resolve("raft-meta.tmp/entry"));
  }

  private boolean isElectionBlocked() {
    String prefix = node.division.getMemberId() + "-LeaderElection";
    return Thread.getAllStackTraces().keySet().stream()
        .anyMatch(it -> it.getName().startsWith(prefix) && it.getState() == Thread.State.BLOCKED);
  }
}
