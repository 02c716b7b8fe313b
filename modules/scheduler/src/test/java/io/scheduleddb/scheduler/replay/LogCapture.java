package io.scheduleddb.scheduler.replay;

import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogEntry;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.store.JobStore;
import java.time.Duration;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;

/// Collects the entries that state machines apply. `scripts/record-logs` inserts a call to
/// [#applying] into a temporary copy of the state machine.
public final class LogCapture {
  /// A log is cut off at this number of hexadecimal digits, which is several hundred commands.
  private static final int MAX_DIGITS = 100_000;

  private static final List<LogCapture> CAPTURES = new ArrayList<>();
  private static final IdentityHashMap<JobStore, LogCapture> BY_STORE = new IdentityHashMap<>();

  /// The nodes of a simulated cluster apply the same objects, so they share a capture.
  private static final IdentityHashMap<LogEntry, LogCapture> BY_FIRST_ENTRY =
      new IdentityHashMap<>();

  private static boolean active;

  private final Duration slotGap;
  private final List<RecordedLog.Step> steps = new ArrayList<>();
  private long nextIndex;
  private long digits;

  private LogCapture(Duration slotGap, long firstIndex) {
    this.slotGap = slotGap;
    this.nextIndex = firstIndex;
  }

  static synchronized void start() {
    active = true;
  }

  public static synchronized void applying(
      JobStore store, long slotGapMillis, List<LogEntry> entries) {
    long index = entries.getFirst().position().index();
    if (active && index <= 1 && !BY_STORE.containsKey(store)) {
      LogCapture created = new LogCapture(Duration.ofMillis(slotGapMillis), index);
      if (BY_FIRST_ENTRY.putIfAbsent(entries.getFirst(), created) == null) {
        CAPTURES.add(created);
      }
      BY_STORE.put(store, BY_FIRST_ENTRY.get(entries.getFirst()));
    }
    LogCapture capture = BY_STORE.get(store);
    if (capture != null) {
      entries.forEach(capture::add);
    }
  }

  private void add(LogEntry entry) {
    if (entry.position().index() != nextIndex || digits > MAX_DIGITS) {
      return;
    }
    nextIndex++;
    // A real leader rejects the commands that its format lacks. The simulated log doesn't.
    List<Command> commands =
        entry.commands().stream()
            .filter(command ->
                LogFormat.of(command) <= Math.max(entry.format(), LogFormat.OLDEST_WRITTEN))
            .toList();
    RecordedLog.Step step =
        RecordedLog.Step.of(new LogEntry(entry.position(), entry.time(), commands, entry.format()));
    digits += step.commands().stream().mapToInt(String::length).sum();
    if (digits <= MAX_DIGITS) {
      steps.add(step);
    }
  }

  /// Returns the logs that were applied since the last call.
  static synchronized List<RecordedLog> drain(String name) {
    List<RecordedLog> logs = new ArrayList<>();
    for (LogCapture capture : CAPTURES) {
      String suffix = logs.isEmpty() ? "" : " #" + (logs.size() + 1);
      logs.add(new RecordedLog(name + suffix, capture.slotGap, capture.steps));
    }
    CAPTURES.clear();
    BY_STORE.clear();
    BY_FIRST_ENTRY.clear();
    return logs;
  }
}
