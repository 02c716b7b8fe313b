package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.lease.LeaseId;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.testkit.promises.HoldersGetClearAnswers;
import io.scheduleddb.testkit.simulation.SimulatedCluster;
import io.scheduleddb.testkit.simulation.SimulationTrace;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Simulates the work under a lease, for workers and callback receivers alike. A holder sends
/// heartbeats and then a result, each to any node. It may fall silent, return too late, repeat a
/// report or forge a token.
final class LeaseHolders {
  private static final int MAX_TRIES = 20;

  private final SimulatedCluster cluster;
  private final Random random;
  private final SimulationTrace trace;
  private final HoldersGetClearAnswers promise;
  private int checkpoints;
  private boolean reliable;

  private record Held(String token, LeaseId id) {}

  LeaseHolders(SimulatedCluster cluster, SimulationTrace trace, HoldersGetClearAnswers promise) {
    this.cluster = cluster;
    this.random = cluster.random();
    this.trace = trace;
    this.promise = promise;
  }

  /// Makes all holders complete their work promptly from now on.
  void becomeReliable() {
    reliable = true;
  }

  void begin(String token, LeaseId id) {
    later(500, () -> work(new Held(token, id)));
  }

  private void work(Held held) {
    switch (reliable ? 0 : random.nextInt(20)) {
      case 0, 1, 2, 3, 4, 5 -> finish(held, new LeaseReport.Complete(null));
      case 6, 7, 8 -> finish(held, failure());
      case 9, 10 -> finish(held, new LeaseReport.Release(millis(2_000), checkpoint()));
      case 11 -> trace.note(cluster.now(), "dies", held.id);
      case 12, 13 -> later(14_000, () -> work(held));
      case 14 -> forge(held);
      default -> heartbeat(held);
    }
  }

  private void heartbeat(Held held) {
    ReportResult result = send(held, new LeaseReport.Heartbeat(0.5, null, checkpoint()));
    if (result instanceof ReportResult.Extended extended && extended.stop() != null) {
      finish(held, random.nextInt(4) == 0 ? new LeaseReport.Complete(null) : failure());
    } else if (result instanceof ReportResult.Extended extended && random.nextInt(5) == 0) {
      // Race the next heartbeat against the expiry.
      Duration left = Duration.between(cluster.now(), extended.expiresAt());
      cluster.after(
          left.minus(random.nextBoolean() ? Duration.ZERO : millis(500)), () -> heartbeat(held));
    } else if (!(result instanceof ReportResult.Ended
            || result instanceof ReportResult.UnknownToken)
        || random.nextBoolean()) {
      later(3_000, () -> work(held));
    }
  }

  private LeaseReport.Fail failure() {
    if (random.nextInt(4) == 0) {
      return new LeaseReport.Fail("stopped", false, null, null, checkpoint(), true);
    }
    Duration retryAfter = random.nextInt(6) == 0 ? millis(3_000) : null;
    return new LeaseReport.Fail("failed", random.nextInt(6) == 0, retryAfter, null, checkpoint());
  }

  private void finish(Held held, LeaseReport.Action action) {
    finish(held, action, MAX_TRIES);
  }

  private void finish(Held held, LeaseReport.Action action, int tries) {
    ReportResult result = send(held, action);
    if ((result == null || result instanceof ReportResult.Rejected) && tries > 1) {
      later(2_000, () -> finish(held, action, tries - 1));
    } else if (result instanceof ReportResult.Accepted && !reliable && random.nextInt(3) == 0) {
      later(5_000, () -> repeat(held, action));
    }
  }

  /// Repeats an accepted report, and may go on to contradict it.
  private void repeat(Held held, LeaseReport.Action action) {
    ReportResult result = send(held, action);
    if (result != null) {
      promise.repeated(held.id, action, result);
    }
    if (random.nextBoolean()) {
      later(5_000, () -> work(held));
    }
  }

  /// Changes one character in the token's authentication code.
  private void forge(Held held) {
    char[] token = held.token.toCharArray();
    int at = token.length - 2 - random.nextInt(16);
    token[at] = token[at] == 'A' ? 'B' : 'A';
    ReportResult result = send(new LeaseReport(new String(token), new LeaseReport.Complete(null)));
    if (result != null) {
      promise.forged(result);
    }
    later(1_000, () -> work(held));
  }

  private @Nullable ReportResult send(Held held, LeaseReport.Action action) {
    boolean superseded = promise.isSuperseded(held.id);
    ReportResult result = send(new LeaseReport(held.token, action));
    trace.note(cluster.now(), "reported", held.id, action, String.valueOf(result));
    if (result != null && !(result instanceof ReportResult.Rejected)) {
      promise.answered(held.id, superseded, result);
    }
    return result;
  }

  private @Nullable ReportResult send(LeaseReport report) {
    return cluster
        .someNode()
        .await(services -> services.leases().report(List.of(report)).getFirst());
  }

  private @Nullable String checkpoint() {
    return random.nextBoolean() ? Integer.toString(++checkpoints) : null;
  }

  private void later(int withinMillis, Runnable action) {
    cluster.after(millis(withinMillis), action);
  }

  private Duration millis(int below) {
    return Duration.ofMillis(random.nextInt(below));
  }
}
