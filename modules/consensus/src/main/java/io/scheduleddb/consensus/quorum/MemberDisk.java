package io.scheduleddb.consensus.quorum;

import io.scheduleddb.api.log.Headroom;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.codec.PeerMessages.PulseResponse;
import org.jspecify.annotations.Nullable;

/// What the leader knows about the disk of a reachable member, or about its own.
///
/// @param peer the member's peer ID
/// @param usage see [Capacity#limitUsage]
record MemberDisk(
    String peer,
    boolean votes,
    boolean isCaughtUp,
    @Nullable String shortage,
    boolean isUnderPressure,
    Headroom headroom,
    double usage) {
  static MemberDisk ofLeader(String peer, Capacity own) {
    return new MemberDisk(
        peer, true, true, own.shortage(), own.isUnderPressure(), own.headroom(), own.limitUsage());
  }

  static MemberDisk of(PulseResponse pulse, boolean votes, boolean isCaughtUp) {
    return new MemberDisk(
        pulse.peer(),
        votes,
        isCaughtUp,
        pulse.shortage() == null ? null : "member " + pulse.peer() + ": " + pulse.shortage(),
        pulse.diskPressure(),
        pulse.headroom(),
        usage(pulse));
  }

  /// Releases before 1.4 report only whether they are near their limit.
  private static double usage(PulseResponse pulse) {
    return pulse.limitPermille() == 0 && pulse.diskPressure() ? 1 : pulse.limitPermille() / 1000.0;
  }

  boolean hasRoom() {
    return shortage == null;
  }

  boolean isFull() {
    return Capacity.isFull(shortage);
  }
}
