package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.consensus.leadership.Leadership;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/// Computes, on the leader, the index that must be applied for a read to see every previously
/// acknowledged write. It is the leader's commit index, provided that a majority then confirms the
/// leader (Ongaro, "Consensus: Bridging Theory and Practice", 6.4). Thread-safe.
public final class ReadIndex {
  private final Leadership leadership;
  private final LongSupplier commitIndex;
  private final LongSupplier appliedIndex;
  private final BooleanSupplier alone;
  private final LongFunction<CompletableFuture<Boolean>> confirmation;
  private final BiPredicate<String, Long> isConfirmedBy;
  private final CoalescedQuery<Long> question = new CoalescedQuery<>(this::ask);

  /// @param alone returns whether this node is the only member. In that case it needs no
  ///   confirmation, and every acknowledged write is already applied here
  /// @param confirmation checks with a majority whether a term is still the highest
  /// @param isConfirmedBy returns whether this node and one other that is in a term are a majority
  public ReadIndex(
      Leadership leadership,
      LongSupplier commitIndex,
      LongSupplier appliedIndex,
      BooleanSupplier alone,
      LongFunction<CompletableFuture<Boolean>> confirmation,
      BiPredicate<String, Long> isConfirmedBy) {
    this.leadership = leadership;
    this.commitIndex = commitIndex;
    this.appliedIndex = appliedIndex;
    this.alone = alone;
    this.confirmation = confirmation;
    this.isConfirmedBy = isConfirmedBy;
  }

  /// Returns the commit index of this leader, which may have been deposed without knowing it.
  CompletableFuture<Long> unconfirmed() {
    LongSupplier index = alone.getAsBoolean() ? appliedIndex : commitIndex;
    return leadership.leads() ? CompletableFuture.completedFuture(index.getAsLong()) : notLeading();
  }

  /// Returns the commit index, after confirming that this node was the leader at the time of the
  /// call.
  CompletableFuture<Long> confirmed() {
    return alone.getAsBoolean() || !leadership.leads() ? unconfirmed() : question.ask();
  }

  /// Like [#confirmed()], for a member that was in `term` after its read began. That counts as its
  /// confirmation, so a cluster of three voters needs no further message.
  CompletableFuture<Long> confirmed(String peer, long term) {
    boolean leads = term != Leadership.NONE && term == leadership.term();
    long index = commitIndex.getAsLong();
    return leads && isConfirmedBy.test(peer, term)
        ? CompletableFuture.completedFuture(index)
        : confirmed();
  }

  private CompletableFuture<Long> ask() {
    long term = leadership.term();
    long index = commitIndex.getAsLong();
    return term == Leadership.NONE
        ? notLeading()
        : confirmation
            .apply(term)
            .thenCompose(yes -> yes ? CompletableFuture.completedFuture(index) : notLeading());
  }

  private static CompletableFuture<Long> notLeading() {
    return CompletableFuture.failedFuture(
        new ProblemException(Problem.Kind.UNAVAILABLE, "this node is not the leader"));
  }
}
