package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogPosition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/// The cluster's log: the committed entries, followed by an uncommitted tail that the next election
/// may discard.
final class SharedLog {
  private final List<LogEntry> committed = new ArrayList<>();
  private final List<Appended> tail = new ArrayList<>();
  private long term;
  private long deposedEntries;

  /// An uncommitted entry, which is committed no earlier than `commitAt`.
  record Appended(LogEntry entry, List<WaitingCommand> batch, Instant commitAt) {}

  List<LogEntry> committed() {
    return committed;
  }

  long term() {
    return term;
  }

  boolean holds(LogEntry entry) {
    long index = entry.position().index();
    return index >= 0
        && index < committed.size()
        && committed.get((int) index).position().equals(entry.position());
  }

  /// Appends an entry of the leader. Its timestamp is never earlier than the previous entry's, and
  /// it is in whole milliseconds, as in the real log.
  Appended append(
      Instant clock, List<Command> commands, List<WaitingCommand> batch, Instant commitAt) {
    LogPosition position = new LogPosition(term, (long) committed.size() + tail.size());
    Instant last = tail.isEmpty() ? commitAt : tail.getLast().commitAt();
    Appended appended =
        new Appended(
            new LogEntry(position, later(clock.truncatedTo(ChronoUnit.MILLIS), newest()), commands),
            batch,
            later(commitAt, last));
    tail.add(appended);
    return appended;
  }

  /// Creates an entry of a deposed leader, which will never be committed.
  Appended appendAsDeposed(Instant clock, List<Command> commands, List<WaitingCommand> batch) {
    deposedEntries++;
    LogEntry entry = new LogEntry(new LogPosition(term, -deposedEntries), clock, commands);
    return new Appended(entry, batch, Instant.MAX);
  }

  private Instant newest() {
    if (!tail.isEmpty()) {
      return tail.getLast().entry().time();
    }
    return committed.isEmpty() ? Instant.MIN : committed.getLast().time();
  }

  private static Instant later(Instant one, Instant other) {
    return one.isBefore(other) ? other : one;
  }

  /// Commits the entries that are due and returns whether there were any.
  boolean commit(Instant now) {
    boolean any = false;
    while (!tail.isEmpty() && !tail.getFirst().commitAt().isAfter(now)) {
      committed.add(tail.removeFirst().entry());
      any = true;
    }
    return any;
  }

  Instant nextCommit() {
    return tail.isEmpty() ? Instant.MAX : tail.getFirst().commitAt();
  }

  /// Returns how many entries an election can discard.
  int uncommitted() {
    return tail.size();
  }

  /// Starts a new term, keeping the first `surviving` uncommitted entries.
  void elect(int surviving, Instant now) {
    tail.subList(0, surviving).forEach(each -> committed.add(each.entry()));
    tail.clear();
    term++;
    Instant time = committed.isEmpty() ? now : committed.getLast().time();
    committed.add(new LogEntry(new LogPosition(term, committed.size()), time, List.of()));
  }
}
