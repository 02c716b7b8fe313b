package io.scheduleddb.outbox;

import java.time.Duration;

/**
 * The content of the outbox table.
 *
 * @param pending the number of operations that have not been sent yet
 * @param rejected the number of operations that the server rejected
 * @param oldestPending the age of the oldest pending operation, or zero if there is none
 */
public record OutboxStatus(long pending, long rejected, Duration oldestPending) {}
