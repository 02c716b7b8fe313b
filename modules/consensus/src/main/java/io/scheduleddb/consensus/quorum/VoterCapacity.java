package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.PulseAnswer;
import io.scheduleddb.consensus.quorum.MemberAnswers.Answer;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/// Whether the disks of all voters have room for more jobs, as far as this leader was told. Any
/// thread.
public final class VoterCapacity implements Capacity {
  private final Capacity own;
  private volatile @Nullable String others;
  private volatile boolean othersUnderPressure;

  /// @param own that of this node
  public VoterCapacity(Capacity own) {
    this.own = own;
  }

  /// The voters have told how their disks are.
  void told(Collection<Answer> answers) {
    others =
        answers.stream()
            .map(Answer::told)
            .filter(each -> each.shortage() != null)
            .map(VoterCapacity::sentence)
            .findFirst()
            .orElse(null);
    othersUnderPressure = answers.stream().anyMatch(each -> each.told().diskPressure());
  }

  private static String sentence(PulseAnswer answer) {
    return "node of " + answer.peer() + ": " + answer.shortage();
  }

  /// Another term has begun.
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
