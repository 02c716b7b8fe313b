package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A committed operation that is next in line for its job.
 *
 * @param job the job to create, or null for a cancellation
 * @param key the idempotency key of the operation's requests
 * @param isCancelledLater whether a later row cancels the job
 */
record OutboxRow(
    long id, String jobId, @Nullable JsonObject job, String key, boolean isCancelledLater) {

  List<String> predecessors() {
    return job != null && job.value("after") instanceof List<?> ids
        ? ids.stream().map(String::valueOf).toList()
        : List.of();
  }
}
