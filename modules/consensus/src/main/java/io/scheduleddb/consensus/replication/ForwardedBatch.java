package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.consensus.codec.PeerMessages;
import io.scheduleddb.consensus.leadership.CommandDeadlines;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Tracks the commands that another node forwarded. The response is sent once every command has an
/// outcome. Thread-safe.
public final class ForwardedBatch {
  private final CompletableFuture<byte[]> response = new CompletableFuture<>();
  private final List<PeerMessages.Rejected> rejected = new ArrayList<>();
  private final Runnable committed;
  private final CommandDeadlines deadlines;
  private int remaining;

  private ForwardedBatch(int commands, CommandDeadlines deadlines, Runnable committed) {
    this.deadlines = deadlines;
    this.committed = committed;
    remaining = commands;
  }

  /// Proposes the forwarded commands, and completes with those that were rejected.
  ///
  /// @param committed runs when any of them is committed
  public static CompletableFuture<byte[]> propose(
      PeerMessages.Propose propose,
      Proposer proposer,
      CommandDeadlines deadlines,
      Runnable committed) {
    ForwardedBatch batch = new ForwardedBatch(propose.items().size() + 1, deadlines, committed);
    proposer.together(() -> batch.offerAll(propose, proposer));
    batch.ended();
    return batch.response;
  }

  private void offerAll(PeerMessages.Propose propose, Proposer proposer) {
    for (PeerMessages.Item item : propose.items()) {
      proposer.offer(
          new Proposal(
              item.command(),
              item.command().weight(),
              propose.process(),
              item.number(),
              propose.term(),
              propose.isDeferred(),
              new ItemOutcome(item.number(), item.deadline())));
    }
  }

  private void ended() {
    List<PeerMessages.Rejected> all = null;
    synchronized (this) {
      if (--remaining == 0) {
        all = List.copyOf(rejected);
      }
    }
    if (all != null) {
      response.complete(PeerMessages.write(all));
    }
  }

  private synchronized void note(PeerMessages.Rejected one) {
    rejected.add(one);
  }

  private final class ItemOutcome implements Proposal.Listener {
    private final long number;
    private final long deadline;

    ItemOutcome(long number, long deadline) {
      this.deadline = deadline;
      this.number = number;
    }

    @Override
    public boolean sent(long term) {
      boolean isExpired = deadlines.hasPassed(deadline);
      if (isExpired) {
        onRetryableRejection("the request reached the leader after its deadline");
      }
      return !isExpired;
    }

    @Override
    public void refused(Problem problem) {
      note(new PeerMessages.Rejected(number, problem, problem.detail()));
      ForwardedBatch.this.ended();
    }

    @Override
    public void onRetryableRejection(String why) {
      note(new PeerMessages.Rejected(number, null, why));
      ForwardedBatch.this.ended();
    }

    @Override
    public void committed() {
      committed.run();
    }

    @Override
    public void ended() {
      ForwardedBatch.this.ended();
    }
  }
}
