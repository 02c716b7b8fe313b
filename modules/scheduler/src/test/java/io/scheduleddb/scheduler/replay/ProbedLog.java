package io.scheduleddb.scheduler.replay;

import java.util.Set;

/// A log with the gates and branches that it reaches. Works only in an [InstrumentingLoader].
///
/// @param size the length of the commands, which approximates the cost of replaying them
record ProbedLog(RecordedLog log, int size, Set<String> gates, Set<Integer> branches) {
  static ProbedLog of(RecordedLog log) {
    Probes.reset("");
    try (Replica replica = Replica.inMemory(log)) {
      log.batches(Replay.BATCH).forEach(replica::apply);
    }
    int size =
        log.steps().stream()
            .flatMap(step -> step.commands().stream())
            .mapToInt(String::length)
            .sum();
    return new ProbedLog(log, size, Probes.gates(), Probes.branches());
  }

  /// Returns whether forcing `gate` makes the replay fail.
  boolean detects(String gate) {
    return gates.contains(gate) && !matches(gate) && matches("");
  }

  private boolean matches(String forcedGate) {
    Probes.reset(forcedGate);
    try {
      return Replay.mismatch(log, Replica::inMemory, Replay.BATCH) == null;
    } catch (AssertionError _) {
      return false;
    } finally {
      Probes.reset("");
    }
  }
}
