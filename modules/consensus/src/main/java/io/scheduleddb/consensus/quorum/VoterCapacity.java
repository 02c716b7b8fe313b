package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.PulseAnswer;
import io.scheduleddb.consensus.quorum.MemberAnswers.Answer;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// Tracks on the leader whether every voter has disk space for more jobs. Thread-safe.
public final class VoterCapacity implements Capacity {
  private final Capacity own;
  private volatile @Nullable String others;
  private volatile boolean othersUnderPressure;

  /// @param own the capacity of this node
  public VoterCapacity(Capacity own) {
    this.own = own;
  }

  /// Records the disk status from the voters' responses.
  void told(Collection<Answer> answers) {
    others =
        answers.stream()
            .map(Answer::told)
            .filter(each -> each.shortage() != null)
            .map(VoterCapacity::describe)
            .findFirst()
            .orElse(null);
    othersUnderPressure = answers.stream().anyMatch(each -> each.told().diskPressure());
  }

  private static String describe(PulseAnswer answer) {
    return "member " + answer.peer() + ": " + answer.shortage();
  }

  /// Discards the reports of an earlier term.
  void forget() {
    others = null;
    othersUnderPressure = false;
  }

  @Override
  public @Nullable String shortage() {
    String here = own.shortage();
    return here != null ? here : others;
  }

  @Override
  public boolean isUnderPressure() {
    return own.isUnderPressure() || othersUnderPressure;
  }
}
