package io.scheduleddb.client;

/**
 * Distinguishes the rejections that have the same status. Unlike messages, codes don't change.
 *
 * @see ApiException#code
 */
public enum ProblemCode {
  /** The request needs an API key, but the server has API keys disabled. */
  API_KEYS_DISABLED,
  /** The API key or the user's role lacks a scope. */
  SCOPE_MISSING,
  /** The caller has no access to the namespace. */
  NAMESPACE_NOT_ALLOWED,
  /** The server doesn't accept the host name in the client's URL. */
  HOST_NOT_ALLOWED,
  /** The job doesn't exist, or the API key doesn't cover it. */
  JOB_NOT_FOUND,
  /** The namespace doesn't exist. */
  NAMESPACE_NOT_FOUND,
  /** A job with this ID exists, and has different content. */
  JOB_EXISTS,
  /** The job has finished, so it can't be paused or cancelled. */
  JOB_FINISHED,
  /** A job with this ID has completed, and was purged early. */
  JOB_PURGED,
  /** An earlier request with this idempotency key succeeded, and its job is no longer stored. */
  JOB_DELETED,
  /** Another job holds the unique key. */
  UNIQUE_KEY_HELD,
  /** The job has reached the limit of open executions. */
  TOO_MANY_OPEN_EXECUTIONS,
  /** The namespace's {@code max_jobs} has no room for the request. */
  MAX_JOBS_REACHED,
  /** The namespace's {@code max_bytes} has no room for the request. */
  MAX_BYTES_REACHED,
  /** Jobs are being created faster than the namespace's {@code create_rate} allows. */
  CREATE_RATE_REACHED,
  /**
   * Any other problem, including one whose code a newer server added. The original value is in
   * {@link ApiException#problem}.
   */
  OTHER;

  static ProblemCode of(JsonObject problem) {
    return problem.value("code") instanceof String code
        ? EnumNames.constant(ProblemCode.class, code, OTHER)
        : OTHER;
  }
}
