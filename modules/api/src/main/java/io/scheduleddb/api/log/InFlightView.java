package io.scheduleddb.api.log;

import io.scheduleddb.api.job.JobId;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The leader's attempts in flight at the time that a command takes its [CommandLock].
public interface InFlightView {
  /// Returns the scheduled times of the job's executions that have an attempt in flight.
  List<Instant> of(JobId id);

  /// Returns an upper bound on the planned start times of the attempts, or null if there are none.
  @Nullable Instant startedUntil();
}
