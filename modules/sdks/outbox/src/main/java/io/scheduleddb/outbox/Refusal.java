package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import java.util.Set;

/** What an error response means for a row. An unknown code never causes a row to be deleted. */
enum Refusal {
  /** The cause is in the cluster, a proxy or this instance's settings, and not in the row. */
  TEMPORARY,
  /** A quota or the storage limit refuses the row for now. */
  NO_ROOM,
  NO_SUCH_JOB,
  ID_TAKEN,
  FINISHED,
  /** A job with this ID has completed, and was purged early. */
  PURGED,
  /** An earlier request for this row was applied, and its job has since been deleted. */
  APPLIED_AND_DELETED,
  INVALID;

  private static final Set<Integer> PERMANENT_STATUSES = Set.of(400, 403, 409, 413, 422);

  private static final int INSUFFICIENT_STORAGE = 507;

  boolean isPermanent() {
    return this != TEMPORARY && this != NO_ROOM;
  }

  static Refusal of(ApiException problem) {
    if (problem.type().isEmpty()) {
      return TEMPORARY;
    }
    if (problem.status() == INSUFFICIENT_STORAGE) {
      return NO_ROOM;
    }
    return switch (problem.code()) {
      case SCOPE_MISSING, NAMESPACE_NOT_ALLOWED, HOST_NOT_ALLOWED, TOO_MANY_OPEN_EXECUTIONS ->
          TEMPORARY;
      case MAX_JOBS_REACHED, MAX_BYTES_REACHED, CREATE_RATE_REACHED -> NO_ROOM;
      case JOB_NOT_FOUND -> NO_SUCH_JOB;
      case JOB_EXISTS -> ID_TAKEN;
      case JOB_FINISHED -> FINISHED;
      case JOB_PURGED -> PURGED;
      case JOB_DELETED -> APPLIED_AND_DELETED;
      default -> PERMANENT_STATUSES.contains(problem.status()) ? INVALID : TEMPORARY;
    };
  }
}
