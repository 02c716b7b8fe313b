package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.job.ErrorType;
import java.time.Duration;
import java.util.Random;
import org.jspecify.annotations.Nullable;

/// Random background faults: delays in the log and in connections, and lost proposals and replies.
public final class RandomFaults {
  private final Random random;
  private boolean on = true;

  RandomFaults(Random random) {
    this.random = random;
  }

  /// Stops injecting faults.
  public void end() {
    on = false;
  }

  public boolean isOn() {
    return on;
  }

  Duration millis(int below) {
    return Duration.ofMillis(random.nextInt(below));
  }

  Duration connecting() {
    return switch (on ? random.nextInt(12) : 12) {
      case 0 -> millis(6_000);
      case 1, 2 -> millis(500);
      case 3, 4, 5 -> millis(20);
      default -> Duration.ZERO;
    };
  }

  /// Returns the latency of a message between two nodes.
  Duration hop() {
    return switch (on ? random.nextInt(20) : 20) {
      case 0 -> millis(3_000);
      case 1, 2, 3 -> millis(50);
      default -> Duration.ZERO;
    };
  }

  boolean losesMessage() {
    return on && random.nextInt(40) == 0;
  }

  /// Returns how long a node takes to learn of a new leader.
  Duration learning() {
    return on ? millis(3_000) : Duration.ZERO;
  }

  /// Returns the error of a failed connection, or null if the connection succeeds.
  @Nullable ErrorType connection() {
    return switch (on ? random.nextInt(30) : 30) {
      case 0 -> ErrorType.DNS_ERROR;
      case 1 -> ErrorType.CONNECTION_ERROR;
      default -> null;
    };
  }

  /// Returns whether the log rejects the next proposal.
  boolean refuses() {
    return on && random.nextInt(60) == 0;
  }

  /// Returns whether the reply to the next proposal is lost.
  boolean losesResponse() {
    return on && random.nextInt(20) == 0;
  }

  Duration committing() {
    return switch (on ? random.nextInt(20) : 20) {
      case 0 -> millis(2_000);
      case 1, 2, 3, 4 -> millis(60);
      default -> Duration.ZERO;
    };
  }

  /// Returns the delay before a node applies its next entries.
  Duration applying(boolean leads) {
    return switch (on ? random.nextInt(20) : 20) {
      case 0, 1 -> millis(3_000);
      case 2, 3 -> millis(100);
      default -> leads ? Duration.ZERO : millis(20);
    };
  }

  /// Returns the delay before the winner of an election starts to lead.
  Duration beginning() {
    return on ? millis(200) : Duration.ZERO;
  }

  /// Returns whether a node makes its applied entries durable now.
  boolean checkpoints() {
    return random.nextInt(8) == 0;
  }
}
