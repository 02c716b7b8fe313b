package io.scheduleddb.client;

import java.util.regex.Pattern;

/**
 * Distinguishes the rejections that have the same status. Unlike messages, codes don't change.
 *
 * @see ApiException#code
 */
public enum ProblemCode {
  /** The request needs an API key, but the server has API keys disabled. */
  API_KEYS_DISABLED(401, "ADMIN_KEY_FILE"),
  /** The API key or the user's role lacks a scope. */
  SCOPE_MISSING(403, "needs the scope"),
  /** The caller has no access to the namespace. */
  NAMESPACE_NOT_ALLOWED(403, "no access to (some )?namespace"),
  /** The server doesn't accept the host name in the client's URL. */
  HOST_NOT_ALLOWED(403, "doesn't serve the host"),
  /** The job doesn't exist, or the API key doesn't cover it. */
  JOB_NOT_FOUND(404, "there is no job "),
  /** The namespace doesn't exist. */
  NAMESPACE_NOT_FOUND(404, "there is no namespace "),
  /** A job with this ID exists, and has different content. */
  JOB_EXISTS(409, "already exists"),
  /** The job has finished, so it can't be paused or cancelled. */
  JOB_FINISHED(409, "^job \\S+ has already finished"),
  /** A job with this ID has completed, and was purged early. */
  JOB_PURGED(409, "purged early"),
  /** An earlier request with this idempotency key succeeded, and its job is no longer stored. */
  JOB_DELETED(409, "this Idempotency-Key"),
  /** Another job holds the unique key. */
  UNIQUE_KEY_HELD(409, "unique_key is held by "),
  /** The job has reached the limit of open executions. */
  TOO_MANY_OPEN_EXECUTIONS(409, "open executions"),
  /** The namespace's {@code max_jobs} has no room for the request. */
  MAX_JOBS_REACHED(429, "max_jobs of "),
  /** The namespace's {@code max_bytes} has no room for the request. */
  MAX_BYTES_REACHED(429, "max_bytes of "),
  /** Jobs are being created faster than the namespace's {@code create_rate} allows. */
  CREATE_RATE_REACHED(429, "create_rate of "),
  /**
   * Any other problem, including one whose code a newer server added. The original value is in
   * {@link ApiException#problem}.
   */
  OTHER(0, "");

  private final int status;

  /** Identifies the problem in the message of a server before 1.3, which sends no code. */
  private final String oldWording;

  ProblemCode(int status, String oldWording) {
    this.status = status;
    this.oldWording = oldWording;
  }

  static ProblemCode of(int status, JsonObject problem) {
    if (problem.value("code") instanceof String code) {
      return EnumNames.constant(ProblemCode.class, code, OTHER);
    }
    String detail = problem.string("detail").orElse("");
    for (ProblemCode each : values()) {
      if (each.status == status && Pattern.compile(each.oldWording).matcher(detail).find()) {
        return each;
      }
    }
    return OTHER;
  }
}
