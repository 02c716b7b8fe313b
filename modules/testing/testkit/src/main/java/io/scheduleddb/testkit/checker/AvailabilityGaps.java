package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.checker.History.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// For each fault that was injected into a leader, the longest interval afterward in which no write
/// was acknowledged.
///
/// @param gaps the intervals, in ascending order
public record AvailabilityGaps(List<Duration> gaps) {
  /// How long after a fault to search for the longest gap.
  private static final Duration AFTER = Duration.ofSeconds(10);

  public AvailabilityGaps {
    gaps = gaps.stream().sorted().toList();
  }

  /// Computes the gaps of `history`.
  public static AvailabilityGaps of(History history) {
    List<Instant> acknowledged =
        Stream.concat(
                history.creates().stream()
                    .filter(create -> create.kind() == Kind.OK)
                    .map(History.Create::responded),
                history.cancels().stream()
                    .filter(cancel -> cancel.kind() == Kind.OK)
                    .map(History.Cancel::responded))
            .sorted()
            .toList();
    List<Duration> gaps = new ArrayList<>();
    for (Fault fault : history.faults()) {
      if (fault.leader() && fault.kind() != Fault.Kind.ELECTION) {
        gaps.add(longest(acknowledged, fault.asked(), history.end()));
      }
    }
    return new AvailabilityGaps(gaps);
  }

  private static Duration longest(List<Instant> acknowledged, Instant fault, Instant end) {
    Duration longest = Duration.ZERO;
    Instant before = fault;
    for (Instant write : acknowledged) {
      if (write.isAfter(fault)) {
        longest = max(longest, Duration.between(before, write));
        before = write;
      }
      if (before.isAfter(fault.plus(AFTER))) {
        return longest;
      }
    }
    // If no write was acknowledged after the fault, the gap lasts until the end of the history.
    return before.equals(fault) ? Duration.between(fault, end) : longest;
  }

  private static Duration max(Duration a, Duration b) {
    return a.compareTo(b) >= 0 ? a : b;
  }

  /// Returns the median gap, or zero if there was no fault.
  public Duration median() {
    return gaps.isEmpty() ? Duration.ZERO : gaps.get(gaps.size() / 2);
  }

  /// Returns the longest gap, or zero if there was no fault.
  public Duration max() {
    return gaps.isEmpty() ? Duration.ZERO : gaps.getLast();
  }
}
