package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.PulseResponse;
import io.scheduleddb.consensus.quorum.MemberResponses.Response;
import java.util.Collection;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/// Tracks on the leader whether every voter has disk space for more jobs. Thread-safe.
public final class VoterCapacity implements Capacity {
  private final Capacity own;
  private volatile @Nullable String others;
  private volatile boolean othersUnderPressure;
  private volatile Headroom othersHeadroom = Headroom.UNUSED;

  /// @param own the capacity of this node
  public VoterCapacity(Capacity own) {
    this.own = own;
  }

  /// Records the disk status from the voters' responses.
  void update(Collection<Response> responses) {
    others =
        responses.stream()
            .map(Response::pulse)
            .filter(each -> each.shortage() != null)
            .map(VoterCapacity::describe)
            .max(Comparator.comparing(VoterCapacity::isFull))
            .orElse(null);
    othersUnderPressure = responses.stream().anyMatch(each -> each.pulse().diskPressure());
    othersHeadroom =
        responses.stream()
            .map(each -> each.pulse().headroom())
            .reduce(Headroom.UNUSED, Headroom::tighter);
  }

  private static boolean isFull(@Nullable String shortage) {
    return shortage != null && shortage.contains(FULL);
  }

  private static String describe(PulseResponse response) {
    return "member " + response.peer() + ": " + response.shortage();
  }

  /// Discards the reports of an earlier term.
  void forget() {
    others = null;
    othersUnderPressure = false;
    othersHeadroom = Headroom.UNUSED;
  }

  @Override
  public @Nullable String shortage() {
    String here = own.shortage();
    String elsewhere = others;
    return here == null || (isFull(elsewhere) && !isFull(here)) ? elsewhere : here;
  }

  @Override
  public boolean isUnderPressure() {
    return own.isUnderPressure() || othersUnderPressure;
  }

  @Override
  public Headroom headroom() {
    return own.headroom().tighter(othersHeadroom);
  }
}
