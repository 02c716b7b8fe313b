package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A pending row. Rows can be edited by hand, so the methods that interpret one throw an {@link
 * IllegalArgumentException} if it is invalid.
 *
 * @param key the idempotency key of the row's requests
 * @param line the pending rows of its job
 */
record OutboxRow(
    long id,
    String jobId,
    String operationText,
    @Nullable String body,
    String key,
    Instant written,
    Line line) {

  /**
   * The IDs of some pending rows of one job, or 0 where it has no such row.
   *
   * @param replacement the body of the row {@code lastReplace}, unless that is the first row
   */
  record Line(long first, long lastCancel, long lastReplace, @Nullable String replacement) {
    static final Line EMPTY = new Line(0, 0, 0, null);
  }

  OutboxRow in(Line current) {
    return new OutboxRow(id, jobId, operationText, body, key, written, current);
  }

  Operation operation() {
    return Operation.find(operationText)
        .orElseThrow(
            () -> new IllegalArgumentException("unknown operation \"" + operationText + "\""));
  }

  JsonObject job() {
    return operation().job(body);
  }

  /** Returns whether an SQL function has written the row, so that no handle awaits its result. */
  boolean isFromSql() {
    return body != null && body.startsWith("\n");
  }

  /** Returns whether this row creates a job, and no other row precedes or supersedes it. */
  boolean isOnlyCreate() {
    return line.first() == id && !cancels() && !replaces();
  }

  boolean isCancelledLater() {
    return line.lastCancel() > id;
  }

  /** Returns whether this row or a later one cancels the job. */
  boolean cancels() {
    return line.lastCancel() >= id;
  }

  /** Returns whether this row or a later one replaces the job. */
  boolean replaces() {
    return line.lastReplace() >= id;
  }

  /** Returns the ID of the row whose job is sent for this one. */
  long version() {
    return Math.max(id, line.lastReplace());
  }

  /** Returns the length of that row's body. */
  int size() {
    String sent = laterReplacement() == null ? body : laterReplacement();
    return sent == null ? 0 : sent.length();
  }

  /** Returns whether that row is readable, and has no fixed time up to {@code now}. */
  boolean isDueAfter(Instant now) {
    try {
      Instant due = OutboxJobs.due(replacement().orElseGet(this::job));
      return due == null || due.isAfter(now);
    } catch (IllegalArgumentException rejectedInItsTurn) {
      return false;
    }
  }

  /** Returns the body of the last row that replaces the job, or null if none follows. */
  @Nullable String laterReplacement() {
    return line.lastReplace() > id ? line.replacement() : null;
  }

  /** Returns the job that a later row puts in place of this one, if that row is readable. */
  Optional<JsonObject> replacement() {
    try {
      return Optional.ofNullable(laterReplacement()).map(Operation.REPLACE::job);
    } catch (IllegalArgumentException rejectedInItsTurn) {
      return Optional.empty();
    }
  }
}
