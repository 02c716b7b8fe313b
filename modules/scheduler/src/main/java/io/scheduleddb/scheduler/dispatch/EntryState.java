package io.scheduleddb.scheduler.dispatch;

import java.util.EnumSet;
import java.util.Set;

/// The state of an entry in the dispatcher's memory. Only [DispatchEntries] changes it.
///
/// | State | Waits for |
/// |---|---|
/// | `SCHEDULED` | its start time |
/// | `BACKLOG` | a moment when no on-time entry is due |
/// | `CATCHING_UP` | its turn in the [CatchUpQueue] |
/// | `DELAYED` | a later time, for example because of a rate limit |
/// | `BLOCKED` | the end of an earlier execution of its job |
/// | `HOST_BUSY` | a permit of its host or namespace |
/// | `LOCKED` | the log to apply a pending command on its job |
/// | `SEARCHING` | a background search in the schedule of its job |
/// | `CLAIMING` | the log to record the claim of its at-most-once call |
/// | `JUDGED` | nothing: it is being evaluated |
/// | `IN_FLIGHT` | the end of its call |
/// | `SETTLING` | the log to remove it |
enum EntryState {
  SCHEDULED,
  BACKLOG,
  CATCHING_UP,
  DELAYED,
  BLOCKED,
  HOST_BUSY,
  LOCKED,
  SEARCHING,
  CLAIMING,
  JUDGED,
  IN_FLIGHT,
  SETTLING;

  private static final Set<EntryState> DECISIONS =
      EnumSet.complementOf(EnumSet.of(BACKLOG, JUDGED));

  /// Returns whether `next` may follow this state. An entry can be removed in any state.
  boolean leadsTo(EntryState next) {
    return switch (this) {
      case SCHEDULED, BACKLOG, CATCHING_UP, CLAIMING -> next == JUDGED;
      case DELAYED, BLOCKED, HOST_BUSY, LOCKED, SEARCHING -> next == SCHEDULED;
      case JUDGED -> DECISIONS.contains(next);
      case IN_FLIGHT -> next == SETTLING || next == SCHEDULED;
      case SETTLING -> false;
    };
  }
}
