package io.scheduleddb.scheduler.delegation;

import java.util.Comparator;

/// A period in which the leader and a delegate share one list of calls. It ends when the term ends,
/// when the delegate restarts, or when the delegate has been silent for too long.
///
/// @param epoch the leader's term
/// @param number increases with each session that this leader starts
record DelegationSession(long epoch, long number) implements Comparable<DelegationSession> {
  private static final Comparator<DelegationSession> ORDER =
      Comparator.comparingLong(DelegationSession::epoch)
          .thenComparingLong(DelegationSession::number);

  @Override
  public int compareTo(DelegationSession other) {
    return ORDER.compare(this, other);
  }
}
