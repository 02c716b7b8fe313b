package io.scheduleddb.scheduler.sharing;

import java.util.Comparator;

/// For how long a leader and a helper go by the same list of calls. It ends with the term, when the
/// helper starts anew, and when the leader hasn't heard of it for too long.
///
/// @param epoch the term of the leader
/// @param number higher for each that this leader has begun
record DelegationSession(long epoch, long number) implements Comparable<DelegationSession> {
  private static final Comparator<DelegationSession> ORDER =
      Comparator.comparingLong(DelegationSession::epoch)
          .thenComparingLong(DelegationSession::number);

  @Override
  public int compareTo(DelegationSession other) {
    return ORDER.compare(this, other);
  }
}
