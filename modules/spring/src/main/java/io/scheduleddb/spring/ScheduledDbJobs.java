package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import org.jspecify.annotations.Nullable;

/**
 * Creates and cancels jobs. With {@code scheduled-db.outbox.enabled=true}, both join the current
 * transaction. Otherwise they are sent to the cluster at once. For all other operations, inject
 * {@link ScheduledDbClient}.
 */
public final class ScheduledDbJobs {
  private final ScheduledDbClient client;
  private final ApplicationQueue queue;
  private final @Nullable TransactionalOutbox outbox;

  ScheduledDbJobs(
      ScheduledDbClient client, ApplicationQueue queue, @Nullable TransactionalOutbox outbox) {
    this.client = client;
    this.queue = queue;
    this.outbox = outbox;
  }

  /**
   * Creates a job. If it has a handler and no queue, it goes into the application's queue.
   *
   * @return the job's ID, which is generated if the job has none
   */
  public String create(NewJob job) {
    JsonObject fields = job.toJson(client.payloadCodec());
    NewJob copy = NewJob.fromJson(fields);
    if (fields.value("handler") != null && fields.value("queue") == null) {
      copy.queue(queue.name());
    }
    return outbox == null ? client.jobs().create(copy).id() : outbox.create(copy);
  }

  /** Cancels a job. It is not an error if the job has finished or does not exist. */
  public void cancel(String id) {
    if (outbox != null) {
      outbox.cancel(id);
      return;
    }
    try {
      client.jobs().cancel(id);
    } catch (ApiException e) {
      if (e.type().isEmpty() || (!e.isNotFound() && e.status() != 409)) {
        throw e;
      }
    }
  }

  /** Returns the name of the queue whose jobs this application runs. */
  public String queue() {
    return queue.name();
  }
}
