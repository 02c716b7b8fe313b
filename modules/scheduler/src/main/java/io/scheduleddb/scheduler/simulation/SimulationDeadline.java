package io.scheduleddb.scheduler.simulation;

import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.schedule.WorkPacer;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/// Ends a simulation when its time is up, even in the middle of a schedule search.
final class SimulationDeadline implements WorkMeter {
  /// The real time that a simulation may take.
  static final Duration LIMIT = Duration.ofSeconds(5);

  private final WorkMeter request;
  private final InstantSource clock;
  private final Instant end;
  private long uncheckedSteps;

  /// Aborts a search that has run past the deadline.
  static final class ExceededException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ExceededException() {
      super(null, null, false, false);
    }
  }

  /// Starts the time limit.
  ///
  /// @param request the meter of the request that waits for the simulation
  SimulationDeadline(InstantSource clock, WorkMeter request) {
    this.request = request;
    this.clock = clock;
    this.end = clock.instant().plus(LIMIT);
  }

  /// Returns whether the time is up.
  boolean isExceeded() {
    return clock.instant().isAfter(end);
  }

  @Override
  public void charge(int steps) {
    request.charge(steps);
    uncheckedSteps += steps;
    if (uncheckedSteps >= WorkPacer.SLICE_STEPS) {
      uncheckedSteps = 0;
      if (clock.instant().isAfter(end)) {
        throw new ExceededException();
      }
    }
  }

  @Override
  public void loaded(long bytes) {
    request.loaded(bytes);
  }
}
