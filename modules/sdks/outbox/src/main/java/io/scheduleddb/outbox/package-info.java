/** The transactional outbox. Start with {@link io.scheduleddb.outbox.Outbox}. */
@org.jspecify.annotations.NullMarked
package io.scheduleddb.outbox;
