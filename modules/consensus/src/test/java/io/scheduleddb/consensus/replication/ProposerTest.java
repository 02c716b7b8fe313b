package io.scheduleddb.consensus.replication;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.consensus.CountingStateMachine;
import io.scheduleddb.consensus.TestNodes;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.config.ConsensusOptions;
import io.scheduleddb.consensus.leadership.ClockGate;
import io.scheduleddb.consensus.leadership.CommandDeadlines;
import io.scheduleddb.consensus.leadership.EntryClock;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import io.scheduleddb.consensus.leadership.Leadership;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class ProposerTest {
  private final CountingStateMachine machine = new CountingStateMachine();
  private final BlockingQueue<ProposalBatch> log = new LinkedBlockingQueue<>();
  private final BlockingQueue<CompletableFuture<Void>> applied = new LinkedBlockingQueue<>();
  private final AtomicLong nowMillis = new AtomicLong(1_000);
  private final AtomicReference<Runnable> afterNextStamp = new AtomicReference<>(() -> {});
  private volatile Runnable duringAppend = () -> {};
  private final Proposer proposer = proposer();

  private Proposer proposer() {
    Leadership leadership = new Leadership(machine);
    leadership.win(1);
    FormatNegotiation formats = new FormatNegotiation(List::of);
    EntryClock clock = new EntryClock(this::now);
    return new Proposer(
        ConsensusOptions.Limits.DEFAULT,
        machine,
        new EntryStamper(clock, new ClockGate(() -> true), leadership, formats, () -> 0),
        new CommandAdmission(formats, () -> null, () -> null),
        new SettingsFence(() -> 0),
        new FatalErrors(TestNodes.NO_FAILURE),
        this::append);
  }

  private Instant now() {
    Instant now = Instant.ofEpochMilli(nowMillis.get());
    afterNextStamp.getAndSet(() -> {}).run();
    return now;
  }

  private CompletableFuture<Void> append(ProposalBatch batch) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    duringAppend.run();
    applied.add(done);
    log.add(batch);
    return done;
  }

  @AfterEach
  void close() {
    proposer.close();
  }

  @Test
  void commandsThatArriveBeforeTheCommitShareTheNextEntry() throws Exception {
    offer(1);
    ProposalBatch first = log.take();
    assertEquals(List.of(command(1)), first.content().commands());
    offer(2);
    offer(3);
    assertNull(log.poll(50, TimeUnit.MILLISECONDS), "the first isn't committed");
    first.commit();
    assertEquals(List.of(command(2), command(3)), log.take().content().commands());
  }

  @Test
  void aDeferredCommandSharesTheNextEntryAndKeepsItsPlace() throws Exception {
    long start = System.nanoTime();
    defer(1);
    ProposalBatch alone = log.take();
    assertTrue(System.nanoTime() - start >= Replicator.MAX_DEFERRAL.toNanos());
    defer(2);
    offer(3);
    alone.commit();
    assertEquals(List.of(command(2), command(3)), log.take().content().commands());
  }

  @Test
  void piggybackedCommandsEndTheEntry() throws Exception {
    proposer.piggybackWith((batch, append) -> append.accept(proposal(batch.size() + 10, false)));
    offer(1);
    assertEquals(List.of(command(1), command(11)), log.take().content().commands());
  }

  @Test
  void aCommandThatArrivesAfterAnEntryIsStampedGoesIntoTheNext() throws Exception {
    afterNextStamp.set(() -> {
      nowMillis.set(2_000);
      offer(2);
      proposer.together(() -> offer(3));
    });
    offer(1);
    ProposalBatch first = log.take();
    assertEquals(Instant.ofEpochMilli(1_000), first.content().time());
    assertEquals(List.of(command(1)), first.content().commands());
    first.commit();
    ProposalBatch second = log.take();
    assertEquals(Instant.ofEpochMilli(2_000), second.content().time());
    assertEquals(List.of(command(2), command(3)), second.content().commands());
  }

  @Test
  void aGroupThatExceedsOneEntryContinuesInTheNext() throws Exception {
    int limit = ConsensusOptions.Limits.DEFAULT.batchCommands();
    proposer.together(() -> {
      for (int i = 1; i <= limit + 1; i++) {
        offer(i);
      }
    });
    ProposalBatch first = log.take();
    assertEquals(limit, first.content().commands().size());
    offer(limit + 2);
    first.commit();
    assertEquals(List.of(command(limit + 1), command(limit + 2)), log.take().content().commands());
  }

  @Test
  void commandsThatAreOfferedTogetherShareAnEntry() throws Exception {
    proposer.together(() -> {
      offer(2);
      CompletableFuture.runAsync(() -> offer(1)).join();
      ProposalBatch other = assertDoesNotThrow(log::take);
      assertEquals(List.of(command(1)), other.content().commands());
      other.commit();
      offer(3);
    });
    assertEquals(List.of(command(2), command(3)), log.take().content().commands());
  }

  @Test
  void anOpenGroupLeavesTheQueuesCapacityToOthers() {
    proposer.together(() -> {
      for (int i = 0; i < ConsensusOptions.Limits.DEFAULT.waitingCommands(); i++) {
        offer(2 + i);
      }
      CompletableFuture.runAsync(() -> offer(1)).join();
      assertEquals(List.of(command(1)), assertDoesNotThrow(log::take).content().commands());
    });
  }

  @Test
  void closingEndsTheThreadWithoutInterruptingAnAppend() throws Exception {
    CompletableFuture<Boolean> interrupted = new CompletableFuture<>();
    CompletableFuture<Thread> thread = new CompletableFuture<>();
    duringAppend =
        () -> {
          proposer.close();
          interrupted.complete(Thread.currentThread().isInterrupted());
          thread.complete(Thread.currentThread());
        };
    offer(1);
    assertFalse(interrupted.get());
    thread.get().join();
  }

  @Test
  void appendsAtMostTwoUnappliedEntries() throws Exception {
    offer(1);
    log.take().commit();
    offer(2);
    log.take().commit();
    offer(3);
    assertNull(log.poll(50, TimeUnit.MILLISECONDS), "none is applied");
    applied.take().complete(null);
    assertEquals(List.of(command(3)), log.take().content().commands());
  }

  @Test
  void continuesAfterTheLogRejectedAnEntry() throws Exception {
    offer(1);
    log.take();
    applied.take().completeExceptionally(new NotAppendedException("full"));
    offer(2);
    assertEquals(List.of(command(2)), log.take().content().commands());
  }

  @Test
  void aFullDiskRefusesCalendarsSecretsAndQueuesButNotDeletes() throws Exception {
    CommandAdmission admission =
        new CommandAdmission(new FormatNegotiation(List::of), () -> "the disk is full", () -> null);
    for (Command command :
        List.of(
            new CalendarCommand.PutCalendar(
                "c", Exclusions.parse("zone UTC\ndates 2026-06-02"), null),
            new CredentialCommand.PutSecret("s", "sealed", Instant.EPOCH),
            new QueueCommand.PutQueue(Queue.unlimited("q"), false))) {
      assertEquals(
          Problem.Kind.CAPACITY,
          admission.rejectionReason(command, LogFormat.NEWEST, machine).kind());
    }
    assertNull(
        admission.rejectionReason(
            new CalendarCommand.DeleteCalendar("c"), LogFormat.NEWEST, machine));
  }

  private void offer(long number) {
    proposer.offer(proposal(number, false));
  }

  private void defer(long number) {
    proposer.offer(proposal(number, true));
  }

  private static Proposal proposal(long number, boolean isDeferred) {
    return new Proposal(
        command(number), 10, 1, number, Proposal.ANY, isDeferred, new NoOpListener());
  }

  private static Command command(long number) {
    return TestNodes.numbered(number);
  }

  private static final class NoOpListener implements Proposal.Listener {
    @Override
    public boolean sent(long term) {
      return true;
    }

    @Override
    public void refused(Problem problem) {}

    @Override
    public void onRetryableRejection(String why) {}

    @Override
    public void ended() {}
  }

  @Test
  void batchesThatTheLogNeverEndsFreeTheirPermitsWithTheirTerm() throws Exception {
    for (int i = 1; i <= 2 * ConsensusOptions.Limits.DEFAULT.batchesInFlight(); i++) {
      offer(i);
      ProposalBatch lost = log.take();
      proposer.abandonEndedTerms(() -> 1);
      assertFalse(lost.settled().isDone());
      proposer.abandonEndedTerms(() -> Leadership.NONE);
      assertTrue(lost.settled().isDone());
    }
  }

  @Test
  void anAppliedBatchFreesItsPermitWithoutAReplyFromTheLog() throws Exception {
    for (int i = 1; i <= 2 * ConsensusOptions.Limits.DEFAULT.batchesInFlight(); i++) {
      offer(i);
      ProposalBatch batch = log.take();
      assertEquals(List.of(command(i)), batch.content().commands());
      batch.ended(machine, 1);
    }
  }

  @Test
  void aForwardedCommandThatExpiresInTheQueueIsNotLogged() throws Exception {
    AtomicLong leaderNanos = new AtomicLong(-5_000);
    CommandDeadlines leader = new CommandDeadlines(() -> Instant.EPOCH, leaderNanos::get);
    CommandDeadlines follower = new CommandDeadlines(() -> Instant.MAX, () -> 70_000);
    follower.observe(1, leader.now());
    offer(1);
    ProposalBatch first = log.take();
    List<PeerMessages.Item> items =
        List.of(
            new PeerMessages.Item(2, command(2), follower.forLeader(1, 70_099)),
            new PeerMessages.Item(3, command(3), follower.forLeader(1, 70_100)),
            new PeerMessages.Item(4, command(4), CommandDeadlines.NONE));
    CompletableFuture<byte[]> response =
        ForwardedBatch.propose(
            new PeerMessages.Propose("", "", 1, 7, false, items), proposer, leader, () -> {});

    leaderNanos.addAndGet(100);
    first.commit();

    ProposalBatch second = log.take();
    assertEquals(List.of(command(3), command(4)), second.content().commands());
    second.ended(machine, 2);
    assertEquals(
        List.of(
            new PeerMessages.Rejected(
                2, null, "the request reached the leader after its deadline")),
        PeerMessages.readProposed(response.get()));
  }
}
