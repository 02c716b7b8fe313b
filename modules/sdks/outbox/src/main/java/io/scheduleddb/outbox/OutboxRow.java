package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A committed row that is next in line for its job. Rows can be edited by hand, so the methods that
 * interpret one throw an {@link IllegalArgumentException} if it is invalid.
 *
 * @param key the idempotency key of the row's requests
 * @param isCancelledLater whether a later row cancels the job
 * @param laterReplacement the body of the last row that replaces the job, or null if none follows
 */
record OutboxRow(
    long id,
    String jobId,
    String operationText,
    @Nullable String body,
    String key,
    Instant written,
    boolean isCancelledLater,
    @Nullable String laterReplacement) {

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

  boolean takesUniqueKey() {
    return operation() != Operation.CANCEL
        && !isCancelledLater
        && job().value("unique_key") != null;
  }

  List<String> predecessors() {
    if (operation() == Operation.CANCEL || !(job().value("after") instanceof List<?> ids)) {
      return List.of();
    }
    FieldRules.check("after", ids);
    return ids.stream().map(String::valueOf).toList();
  }

  /** Returns the job that a later row puts in place of this one, if that row is readable. */
  Optional<JsonObject> replacement() {
    try {
      return Optional.ofNullable(laterReplacement).map(Operation.REPLACE::job);
    } catch (IllegalArgumentException rejectedInItsTurn) {
      return Optional.empty();
    }
  }
}
