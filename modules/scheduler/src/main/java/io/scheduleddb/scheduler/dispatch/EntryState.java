package io.scheduleddb.scheduler.dispatch;

import java.util.EnumSet;
import java.util.Set;

/// Where an entry in memory is on its way from the store to the log: always in exactly one of these
/// states. [DispatchEntries] alone changes it.
///
/// | state | waits for |
/// |---|---|
/// | `SCHEDULED` | its instant |
/// | `BACKLOG` | a moment at which nothing that is on time is due |
/// | `CATCHING_UP` | its turn among what an outage left behind |
/// | `DELAYED` | the instant up to which the rate of its queue holds it back |
/// | `BLOCKED` | the end of an earlier occurrence of its job |
/// | `HOST_BUSY` | a free call at its host, or in its namespace |
/// | `LOCKED` | the log, which has a command on its job |
/// | `SEARCHING` | a background search in the schedule of its job |
/// | `JUDGED` | nothing: it is being decided what becomes of it |
/// | `IN_FLIGHT` | the end of its call |
/// | `SETTLING` | the log, which then removes it |
enum EntryState {
  SCHEDULED,
  BACKLOG,
  CATCHING_UP,
  DELAYED,
  BLOCKED,
  HOST_BUSY,
  LOCKED,
  SEARCHING,
  JUDGED,
  IN_FLIGHT,
  SETTLING;

  private static final Set<EntryState> DECISIONS =
      EnumSet.complementOf(EnumSet.of(BACKLOG, JUDGED));

  /// Whether an entry may go from this state to `next`. Out of memory it may go from each.
  boolean leadsTo(EntryState next) {
    return switch (this) {
      case SCHEDULED, BACKLOG, CATCHING_UP -> next == JUDGED;
      case DELAYED, BLOCKED, HOST_BUSY, LOCKED, SEARCHING -> next == SCHEDULED;
      case JUDGED -> DECISIONS.contains(next);
      case IN_FLIGHT -> next == SETTLING || next == SCHEDULED;
      case SETTLING -> false;
    };
  }
}
