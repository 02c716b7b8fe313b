package io.scheduleddb.outbox;

/**
 * An operation that the server rejected. It stays in the table until it is retried or discarded.
 *
 * @param id the row's ID, for {@link Outbox#retry} and {@link Outbox#discard}
 * @param jobId the job's ID
 * @param operation the column {@code operation}, such as {@code create} or {@code cancel}
 * @param problem the status and the server's explanation
 */
public record RejectedOperation(long id, String jobId, String operation, String problem) {}
