/**
 * The Java client for Scheduled-DB.
 *
 * <p>Use {@link io.scheduleddb.client.ScheduledDbClient} to create jobs and read their history, and
 * {@link io.scheduleddb.client.WebhookVerifier} to verify calls in a receiver.
 */
package io.scheduleddb.client;
