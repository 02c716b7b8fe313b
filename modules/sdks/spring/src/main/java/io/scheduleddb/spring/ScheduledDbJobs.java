package io.scheduleddb.spring;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.HandlerOptions;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobHandle;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ProblemCode;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Task;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Creates, replaces and cancels jobs. With {@code scheduled-db.outbox.enabled=true}, these
 * operations join the current read-write transaction. Otherwise they are sent to the cluster at
 * once, and the first one inside such a transaction logs a warning. For all other operations,
 * inject {@link ScheduledDbClient}.
 */
public final class ScheduledDbJobs {
  private static final System.Logger LOG = System.getLogger(ScheduledDbJobs.class.getName());
  private static final int MAX_WARNED_HANDLERS = 100;
  private static final Set<JobStatus> FINISHED =
      Set.of(JobStatus.COMPLETED, JobStatus.FAILED, JobStatus.TIMEOUT, JobStatus.CANCELLED);

  private final ScheduledDbClient client;
  private final ApplicationQueue queue;
  private final Supplier<Map<String, HandlerOptions>> handlers;
  private final Set<String> warned = ConcurrentHashMap.newKeySet();
  private final @Nullable TransactionalOutbox outbox;

  ScheduledDbJobs(
      ScheduledDbClient client,
      ApplicationQueue queue,
      Supplier<Map<String, HandlerOptions>> handlers,
      @Nullable TransactionalOutbox outbox) {
    this.client = client;
    this.queue = queue;
    this.handlers = handlers;
    this.outbox = outbox;
  }

  /** Creates a job of a task that runs now. */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Task<P, R> task, P payload) {
    return enqueue(task, payload, NewJob.now());
  }

  /** Creates a job of a task that runs after a delay. */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Task<P, R> task, P payload, Duration delay) {
    return enqueue(task, payload, NewJob.in(delay));
  }

  /**
   * Creates a job of a task, like {@link #create}. With the outbox, ask for its result only after
   * the commit. The same applies to the ID of a job with a unique key.
   *
   * @param settings the time and further fields, such as {@code NewJob.now().id("order-7")}
   */
  public <P extends @Nullable Object, R extends @Nullable Object> JobHandle<R> enqueue(
      Task<P, R> task, P payload, NewJob settings) {
    NewJob job = inQueue(task.job(payload, settings));
    NewJob completed = NewJob.fromJson(JsonObject.parse("{}"));
    JsonObject fields = job.toJson(client.payloadCodec());
    fields
        .asMap()
        .forEach((field, value) -> {
          if (!field.equals("handler") && !field.equals("payload")) {
            completed.set(field, value);
          }
        });
    Supplier<JobHandle<R>> direct = () -> client.enqueue(task, payload, completed);
    return outbox == null
        ? direct.get()
        : inOrder(outbox, completed)
            .enqueue(task, payload, completed, fields.value("unique_key") != null, direct);
  }

  /** Lets earlier operations go first if a job refers to others. */
  private TransactionalOutbox inOrder(TransactionalOutbox used, NewJob job) {
    JsonObject fields = job.toJson(client.payloadCodec());
    if (Stream.of("id", "after", "unique_key").anyMatch(name -> fields.value(name) != null)) {
      used.awaitOrder();
    }
    return used;
  }

  /** Returns the handle of an existing job of a task. */
  public <R extends @Nullable Object> JobHandle<R> job(Task<?, R> task, String id) {
    return outbox == null ? client.job(task, id) : outbox.job(task, id);
  }

  /**
   * Creates a job. If it has a handler and no queue, it goes into the handler's queue, or else the
   * application's. Repeating a call has no effect, even if its job has finished; see {@link
   * #replace}.
   *
   * @return the job's ID, which is generated if the job has none. In a transaction of the outbox,
   *     it isn't known yet whether another job holds the unique key. To store the ID of such a job,
   *     use {@link #enqueue}, and ask its handle after the commit
   */
  public String create(NewJob job) {
    NewJob copy = inQueue(job);
    return outbox == null
        ? createNow(copy)
        : inOrder(outbox, copy).create(copy, () -> createNow(copy));
  }

  private String createNow(NewJob job) {
    Job stored = client.jobs().create(job);
    if (FINISHED.contains(stored.status())) {
      LOG.log(
          System.Logger.Level.WARNING,
          "Creating the job \"%s\" had no effect, because it is already %s; use replace to run it again"
              .formatted(stored.id(), stored.status()));
    }
    return stored.id();
  }

  /**
   * Creates a job unless one has its ID. That job stays as it is, even if it differs or has
   * finished.
   *
   * @return the job's ID
   * @throws IllegalArgumentException if the job has no ID
   */
  public String createIfAbsent(NewJob job) {
    NewJob copy = inQueue(job);
    return outbox == null
        ? createIfAbsentNow(copy)
        : inOrder(outbox, copy).createIfAbsent(copy, () -> createIfAbsentNow(copy));
  }

  private String createIfAbsentNow(NewJob copy) {
    String id = requiredId(copy);
    try {
      client.jobs().create(copy);
    } catch (ApiException e) {
      if (!isConflict(e)) {
        throw e;
      }
    }
    return id;
  }

  /**
   * Creates a job, or replaces the one with its ID. A job that has finished or was cancelled runs
   * again, unless it has already run for the same time.
   *
   * @return the job's ID
   * @throws IllegalArgumentException if the job has no ID
   */
  public String replace(NewJob job) {
    NewJob copy = inQueue(job);
    return outbox == null
        ? replaceNow(copy)
        : inOrder(outbox, copy).replace(copy, () -> replaceNow(copy));
  }

  private String replaceNow(NewJob copy) {
    String id = requiredId(copy);
    // The server keeps a job cancelled if its schedule is the same.
    var stored = client.jobs().replace(id, copy);
    if (stored.status() == JobStatus.CANCELLED && stored.isRecurring()) {
      client.jobs().resume(id);
    } else if (stored.status() == JobStatus.CANCELLED) {
      client.jobs().delete(id);
      client.jobs().replace(id, copy);
    }
    return id;
  }

  private String requiredId(NewJob job) {
    return job.toJson(client.payloadCodec())
        .string("id")
        .orElseThrow(() ->
            new IllegalArgumentException("the job has no id; createIfAbsent and replace need one"));
  }

  private static boolean isConflict(ApiException problem) {
    return problem.type().endsWith("conflict");
  }

  private NewJob inQueue(NewJob job) {
    JsonObject fields = job.toJson(client.payloadCodec());
    NewJob copy = NewJob.fromJson(fields);
    if (fields.value("handler") instanceof String handler) {
      HandlerOptions options = handlers.get().get(handler);
      boolean hasQueue = fields.value("queue") != null;
      if (options != null) {
        options.applyTo(copy);
      } else if (!hasQueue) {
        warnOfUnknown(handler);
      }
      if (!hasQueue) {
        HandlerOptions.none().withQueue(queue.name()).applyTo(copy);
        if (fields.value("unique_key") instanceof String key
            && key.startsWith("/" + handler + "/")) {
          // A task's derived key begins with its queue.
          copy.uniqueKey(copy.toJson(client.payloadCodec()).value("queue") + key);
        }
      }
    }
    return copy;
  }

  /**
   * Reports what may be a typo. It is not an error, because another instance may have the handler.
   */
  private void warnOfUnknown(String handler) {
    Set<String> known = handlers.get().keySet();
    if (!known.isEmpty() && warned.size() < MAX_WARNED_HANDLERS && warned.add(handler)) {
      LOG.log(
          System.Logger.Level.WARNING,
          "A job waits for the handler \"%s\" in the queue \"%s\", but this instance has only %s"
              .formatted(handler, queue.name(), known));
    }
  }

  /** Cancels a job. It is not an error if the job has finished or does not exist. */
  public void cancel(String id) {
    if (outbox == null) {
      cancelNow(id);
    } else {
      outbox.cancel(id, () -> cancelNow(id));
    }
  }

  /** Returns whether the job exists. */
  private boolean cancelNow(String id) {
    try {
      client.jobs().cancel(id);
      return true;
    } catch (ApiException e) {
      if (e.code() != ProblemCode.JOB_NOT_FOUND && !isConflict(e)) {
        throw e;
      }
      return isConflict(e);
    }
  }

  /** Returns the name of the queue whose jobs this application runs. */
  public String queue() {
    return queue.name();
  }
}
