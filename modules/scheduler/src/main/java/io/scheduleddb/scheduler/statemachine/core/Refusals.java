package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Reply;

/// Builds the replies to rejected commands.
public final class Refusals {
  private Refusals() {}

  public static Reply notFound(JobId id) {
    return new Reply.Refused(Problem.jobNotFound(id.value()));
  }

  public static Reply refused(Problem.Code code, String detail) {
    return new Reply.Refused(Problem.of(code, detail));
  }

  public static Reply refused(Problem.Kind kind, String detail) {
    return new Reply.Refused(Problem.of(kind, detail));
  }
}
