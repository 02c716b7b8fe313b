package io.scheduleddb.client;

import java.lang.reflect.Type;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A kind of job: a handler's name, the types of its payload and result, and defaults for its jobs.
 * A task is immutable, so define it once as a constant.
 *
 * <pre>{@code
 * Task<String, Integer> count = Task.of("count", String.class, Integer.class).withQueue("text");
 * client.worker("text").handle(count, (text, job) -> text.length()).start();
 * int length = client.enqueue(count, "Ada").result();
 * }</pre>
 *
 * @param <P> the type of the payload, or {@link Void} for none
 * @param <R> the type of the result, or {@link Void} for none
 */
public final class Task<P extends @Nullable Object, R extends @Nullable Object> {
  private static final List<String> UNIQUE_FIELDS =
      List.of("unique_key", "unique_for", "unique_release");

  private final String name;
  private final Type payloadType;
  private final Type resultType;
  private final JsonObject defaults;
  private final @Nullable Function<? super P, String> uniqueKey;

  private Task(String name, Type payloadType, Type resultType, JsonObject defaults) {
    this(name, payloadType, resultType, defaults, null);
  }

  private Task(
      String name,
      Type payloadType,
      Type resultType,
      JsonObject defaults,
      @Nullable Function<? super P, String> uniqueKey) {
    this.uniqueKey = uniqueKey;
    this.name = Names.handler(name);
    this.payloadType = payloadType;
    this.resultType = resultType;
    this.defaults = defaults;
  }

  /** Defines a task without a result. */
  public static <P> Task<P, @Nullable Void> of(String name, Class<P> payload) {
    return new Task<>(name, payload, Void.class, JsonObject.of(Map.of()));
  }

  /**
   * Defines a task.
   *
   * @param name the {@code handler} of its jobs: 1 to 128 characters from {@code A-Z a-z 0-9 . _ ~
   *     - :}
   */
  public static <P, R> Task<P, R> of(String name, Class<P> payload, Class<R> result) {
    return new Task<>(name, payload, result, JsonObject.of(Map.of()));
  }

  /** Defines a task with generic types, such as {@code List<Order>}. */
  public static <P, R> Task<P, R> of(String name, TypeRef<P> payload, TypeRef<R> result) {
    return new Task<>(name, payload.type(), result.type(), JsonObject.of(Map.of()));
  }

  /** Returns a copy whose jobs go into this queue. */
  public Task<P, R> withQueue(String queue) {
    return withDefaults(job -> job.queue(Names.queue(queue)));
  }

  /** Returns a copy whose jobs have this retry policy. */
  public Task<P, R> withRetry(RetryPolicy policy) {
    return withDefaults(job -> job.retry(policy));
  }

  /**
   * Returns a copy that has at most one unfinished job for each key. A job's {@code unique_key} is
   * {@code queue/name/key}, so other tasks can use the same keys. Recurring jobs and jobs with
   * predecessors get no key. A child whose key is held takes the outcome of the holder.
   *
   * @param key derives the key from a payload, such as {@code order -> order.id()}
   */
  public Task<P, R> withUniqueKey(Function<? super P, String> key) {
    return new Task<>(name, payloadType, resultType, defaults, Objects.requireNonNull(key));
  }

  /** Returns a copy whose attempts may take this long. */
  public Task<P, R> withWorkTimeout(Duration timeout) {
    return withDefaults(job -> job.workTimeout(timeout));
  }

  /**
   * Returns a copy with further defaults, such as {@code job -> job.priority(9)}.
   *
   * @throws IllegalArgumentException if they include a schedule, an ID, a handler or a payload
   */
  public Task<P, R> withDefaults(Consumer<JobSettings<?>> settings) {
    NewJob job = NewJob.fromJson(defaults);
    settings.accept(job);
    forbid(job, "defaults", "id", "handler", "payload");
    if (Schedules.isIn(job.fields())) {
      throw new IllegalArgumentException(
          "the defaults of " + this + " have a schedule; give it to each job instead");
    }
    return new Task<>(name, payloadType, resultType, job.toJson(PayloadCodec.plain()), uniqueKey);
  }

  /** Returns the name, which is the {@code handler} of the task's jobs. */
  public String name() {
    return name;
  }

  /** Returns the queue, if the task has one. */
  public Optional<String> queue() {
    return defaults.string("queue");
  }

  /** Returns the type of the result. */
  public Type resultType() {
    return resultType;
  }

  /** Defines a job that is due now, for example as a child or for a batch. */
  public NewJob job(P payload) {
    return job(payload, NewJob.now());
  }

  /**
   * Defines a job with any schedule.
   *
   * @param settings the schedule, and fields that replace the task's defaults. Labels are merged
   * @throws IllegalArgumentException if the payload is missing, or the settings have a handler or a
   *     payload
   */
  public NewJob job(P payload, NewJob settings) {
    forbid(settings, "settings for a job", "handler", "payload");
    if (payload == null && payloadType != Void.class) {
      throw new IllegalArgumentException(
          "the payload of " + this + " is null; expected a " + payloadType.getTypeName());
    }
    NewJob job = NewJob.fromJson(defaults).handler(name);
    settings
        .fields()
        .forEach((field, value) -> {
          if (field.equals("labels") && value instanceof Map<?, ?> labels) {
            Map<Object, @Nullable Object> merged = new LinkedHashMap<>();
            defaults.object(field).ifPresent(own -> merged.putAll(own.asMap()));
            merged.putAll(labels);
            job.set(field, merged);
          } else {
            job.set(field, value);
          }
        });
    if (uniqueKey != null && !settings.fields().containsKey("unique_key")) {
      addDerivedKey(job, uniqueKey, payload);
    }
    return payload == null ? job : job.payload(payload, payloadType);
  }

  private void addDerivedKey(NewJob job, Function<? super P, String> derive, P payload) {
    Map<String, @Nullable Object> fields = job.fields();
    boolean isOneTime =
        Stream.of("delay", "timestamp").anyMatch(field -> fields.get(field) != null)
            && Stream.of("after", "cron_expression").allMatch(field -> fields.get(field) == null);
    if (!isOneTime) {
      UNIQUE_FIELDS.stream().filter(fields::containsKey).forEach(field -> job.set(field, null));
      return;
    }
    String key = derive.apply(payload);
    if (key == null || key.isEmpty()) {
      throw new IllegalArgumentException(
          "the unique key of " + this + " is null or empty; expected a key for every payload");
    }
    // Spring or a parent supplies a missing queue later, and then adds it to the key.
    job.uniqueKey(Objects.toString(fields.get("queue"), "") + "/" + name + "/" + key);
  }

  /** Adds the queue of a child to its derived key, if the task had none. */
  static void completeDerivedKey(Map<String, @Nullable Object> child) {
    if (child.get("unique_key") instanceof String key
        && key.startsWith("/" + child.get("handler") + "/")) {
      child.put("unique_key", child.get("queue") + key);
    }
  }

  private void forbid(NewJob job, String source, String... fields) {
    for (String field : fields) {
      if (job.fields().containsKey(field)) {
        throw new IllegalArgumentException(
            "the %s of %s must not set \"%s\"".formatted(source, this, field));
      }
    }
  }

  /**
   * Returns the payload of a running job of this task.
   *
   * @throws JobFailedException if it is missing
   * @throws IllegalArgumentException if it cannot be converted
   */
  @SuppressWarnings({"unchecked", "NullAway"}) // The payload is null only for Void.
  public P payloadOf(JobContext job) {
    if (payloadType == Void.class) {
      return null;
    }
    Object payload = job.payload(payloadType);
    if (payload == null) {
      throw new JobFailedException(
          "the job has no payload; expected a " + payloadType.getTypeName());
    }
    return (P) payload;
  }

  @SuppressWarnings("NullAway") // The result is null only if the handler returned null.
  R resultOf(JsonObject report, PayloadCodec codec) {
    return resultType == Void.class
        ? null
        : Payloads.decode(Results.read(report), resultType, codec);
  }

  /** Returns a handler that converts the payload and reports the function's result. */
  public WorkHandler handler(TaskFunction<P, R> function) {
    return job -> {
      R result = function.handle(payloadOf(job), job);
      try {
        if (result != null) {
          job.result(result, resultType);
        }
      } catch (IllegalArgumentException e) {
        // A retry would repeat the finished work, and a completion would give the caller null.
        throw JobFailedException.permanent(
            "the handler has finished, but its result is invalid: " + e.getMessage());
      }
    };
  }

  @Override
  public String toString() {
    return "the task \"" + name + "\"";
  }
}
