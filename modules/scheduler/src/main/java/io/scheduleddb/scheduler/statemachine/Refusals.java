package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Reply;

/// Builds the replies to rejected commands.
final class Refusals {
  private Refusals() {}

  static Reply notFound(JobId id) {
    return new Reply.Refused(Problem.jobNotFound(id.value()));
  }

  static Reply refused(Problem.Code code, String detail) {
    return new Reply.Refused(Problem.of(code, detail));
  }

  static Reply refused(Problem.Kind kind, String detail) {
    return new Reply.Refused(Problem.of(kind, detail));
  }
}
