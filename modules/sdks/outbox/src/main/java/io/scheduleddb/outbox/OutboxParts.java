package io.scheduleddb.outbox;

import io.scheduleddb.client.ScheduledDbClient;
import java.time.InstantSource;

/** What the relay and the handles of one {@link Outbox} share. */
record OutboxParts(
    ScheduledDbClient client,
    OutboxTable table,
    OutboxTransactions transactions,
    Confirmations confirmations,
    Deliveries deliveries,
    SendBackoff backoff,
    InstantSource clock) {}
