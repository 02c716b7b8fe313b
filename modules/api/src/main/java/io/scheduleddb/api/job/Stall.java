package io.scheduleddb.api.job;

import io.scheduleddb.api.Utf8Text;
import java.time.Instant;

/// Trouble that no outcome shows, because an execution doesn't end or the schedule has stopped.
///
/// @param due the scheduled time of the affected execution
/// @param detail a clause about the job, such as `its execution of … is waiting for a worker`
/// @param notifies whether the job's rule called for a notification
public record Stall(JobHealth.Reason reason, Instant due, String detail, boolean notifies) {
  private static final int MAX_DETAIL_BYTES = 500;

  public Stall {
    detail = Utf8Text.head(detail, MAX_DETAIL_BYTES);
  }
}
