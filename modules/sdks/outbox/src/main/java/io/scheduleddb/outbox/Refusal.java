package io.scheduleddb.outbox;

import io.scheduleddb.client.ApiException;
import java.util.regex.Pattern;

/**
 * What an error response means for a row. Some cases share a problem type, so the detail has to
 * tell them apart. A detail that isn't recognized never causes a row to be deleted.
 */
enum Refusal {
  /** The cause lies in the cluster, a proxy or this instance's settings, and not in the row. */
  TEMPORARY,
  NO_SUCH_JOB,
  ID_TAKEN,
  FINISHED,
  /** A job with this ID has completed, and was purged early. */
  PURGED,
  /** An earlier request for this row was applied, and its job has since been deleted. */
  APPLIED_AND_DELETED,
  INVALID;

  private static final Pattern WRONG_SETTINGS =
      Pattern.compile("needs the scope|doesn't serve the host|no access to namespace");

  static Refusal of(ApiException problem) {
    if (problem.type().isEmpty()) {
      return TEMPORARY;
    }
    String detail = problem.detail();
    return switch (problem.status()) {
      case 400, 413, 422 -> INVALID;
      case 403 -> WRONG_SETTINGS.matcher(detail).find() ? TEMPORARY : INVALID;
      case 404 -> detail.startsWith("there is no job ") ? NO_SUCH_JOB : TEMPORARY;
      case 409 -> ofConflict(detail);
      default -> TEMPORARY;
    };
  }

  private static Refusal ofConflict(String detail) {
    if (detail.contains("already exists")) {
      return ID_TAKEN;
    } else if (detail.contains("already finished")) {
      return FINISHED;
    } else if (detail.contains("purged early")) {
      return PURGED;
    } else if (detail.contains("this Idempotency-Key")) {
      return APPLIED_AND_DELETED;
    }
    return detail.contains("open executions") ? TEMPORARY : INVALID;
  }
}
