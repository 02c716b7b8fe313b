package io.scheduleddb.client;

import java.time.Instant;
import java.util.Optional;

/** Whether the work of a recurring or manual job is being done. */
public final class JobHealth extends ApiObject {
  /** Why a job is unhealthy. */
  public enum Reason {
    /** Its last execution failed. */
    FAILED,
    /** Its attempts keep failing without progress. */
    FAILING,
    /** Its due execution has no worker. */
    NO_WORKER,
    /** It loses scheduled times behind an execution that isn't running. */
    BLOCKED,
    /** An execution has exceeded {@link NotificationRule#overdueAfter}. */
    OVERDUE,
    /** The server has paused it because of a failure. */
    PAUSED,
    /** A reason added by a newer server. The original value is in {@code json()}. */
    UNRECOGNIZED
  }

  JobHealth(JsonObject json) {
    super(json);
  }

  /** Returns whether the job is healthy. */
  public boolean isHealthy() {
    return requiredString("status").equals("healthy");
  }

  /** Returns why the job is unhealthy, or empty if it is healthy. */
  public Optional<Reason> reason() {
    return json()
        .string("reason")
        .map(word -> EnumNames.constant(Reason.class, word, Reason.UNRECOGNIZED));
  }

  /** Returns when the problem began, if that is known. */
  public Optional<Instant> since() {
    return json().instant("since");
  }

  /** Returns a human-readable description of a problem other than {@link Reason#FAILED}. */
  public Optional<String> detail() {
    return json().string("detail");
  }

  /** Returns when an execution last completed, or empty if none has under release 1.4 or later. */
  public Optional<Instant> lastSuccessAt() {
    return json().instant("last_success_at");
  }
}
