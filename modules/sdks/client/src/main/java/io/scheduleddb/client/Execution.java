package io.scheduleddb.client;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** One run of a job for one scheduled time, with its attempts and outcome. */
public final class Execution extends ApiObject {
  private final @Nullable String jobId;

  /** Creates an execution from the JSON that the API returns. */
  public Execution(JsonObject json) {
    this(json, null);
  }

  Execution(JsonObject json, @Nullable String jobId) {
    super(json);
    this.jobId = jobId;
  }

  /** Returns the job's ID. It is present in every execution that the client returns. */
  public Optional<String> jobId() {
    return json().string("job_id").or(() -> Optional.ofNullable(jobId));
  }

  /** Returns the scheduled time. */
  public Instant scheduledAt() {
    return requiredInstant("scheduled_at");
  }

  /** Returns the execution's ID, which is the same for all attempts. */
  public String executionId() {
    return requiredString("execution_id");
  }

  /** Returns {@link #executionId()}, under its older name. */
  public String webhookId() {
    return executionId();
  }

  /** Returns the outcome, or empty while the execution is open. */
  public Optional<Outcome> outcome() {
    return json()
        .string("outcome")
        .map(word -> EnumNames.constant(Outcome.class, word, Outcome.UNRECOGNIZED));
  }

  /** Returns when the outcome was recorded. */
  public Optional<Instant> recordedAt() {
    return json().instant("recorded_at");
  }

  /** Returns the reason for the outcome, or the reason given when the execution was requested. */
  public Optional<String> reason() {
    return json().string("reason");
  }

  /**
   * Returns the result that a worker or a callback reported, or null if there is none. Only {@link
   * Executions#get} and {@link Executions#await} include it.
   *
   * @throws IllegalStateException if the result was truncated
   */
  public @Nullable Object result() {
    return Results.read(json());
  }

  /**
   * Returns {@link #result()} as an instance of {@code type}.
   *
   * @throws IllegalArgumentException if the codec cannot convert the result
   */
  public <T> @Nullable T result(Class<T> type, PayloadCodec codec) {
    return Payloads.decode(result(), type, codec);
  }

  /** Returns whether the result was too large to store. The limit is 64 KB of JSON. */
  public boolean isResultTruncated() {
    return Results.isTruncated(json());
  }

  /** Returns the handler, queue and payload of a worker job. Lists don't include them. */
  public Optional<JsonObject> input() {
    return json().object("input");
  }

  /** Returns the last lines that a running attempt has logged. */
  public List<String> log() {
    return json().strings("log");
  }

  /** Returns when the sleep of a suspended execution ends, or when its children time out. */
  public Optional<Instant> resumesAt() {
    return json().instant("resumes_at");
  }

  /**
   * Returns the {@code job_id}, {@code execution_id}, {@code group} and {@code key} of a child's
   * parent. Lists don't include them.
   */
  public Optional<JsonObject> parent() {
    return json().object("parent");
  }

  /** Returns the attempts, oldest first. */
  public List<Attempt> attempts() {
    return json().objects("attempts").stream().map(Attempt::new).toList();
  }

  /**
   * One call of the receiver, or one run of the handler. Only {@link Executions#get} and {@link
   * Executions#await} include the handler, stack trace, log and result.
   */
  public static final class Attempt extends ApiObject {
    Attempt(JsonObject json) {
      super(json);
    }

    /** Returns the attempt number, starting at 1. */
    public int number() {
      return count("attempt");
    }

    /** Returns when the attempt started. */
    public Instant startedAt() {
      return requiredInstant("started_at");
    }

    /** Returns when the attempt ended. */
    public Instant endedAt() {
      return requiredInstant("ended_at");
    }

    /** Returns how long the receiver took to respond, or how long the handler ran. */
    public Duration responseTime() {
      return Duration.ofMillis(requiredInteger("response_time_ms"));
    }

    /** Returns the response status, or empty if the receiver did not respond. */
    public Optional<Integer> httpStatus() {
      return json().integer("http_status").map(Math::toIntExact);
    }

    /** Returns the start of the response body. */
    public Optional<String> responseExcerpt() {
      return json().string("response_excerpt");
    }

    /** Returns the name of the worker that ran the attempt. */
    public Optional<String> worker() {
      return json().string("worker");
    }

    /** Returns the name of the handler. */
    public Optional<String> handler() {
      return json().string("handler");
    }

    /** Returns how long the attempt waited in its queue. */
    public Duration queueTime() {
      return Duration.ofMillis(json().integer("queued_ms").orElse(0L));
    }

    /** Returns the lines of the failure's stack trace. */
    public List<String> stackTrace() {
      return json().strings("stack_trace");
    }

    /** Returns the last lines from {@link JobContext#log}, or of a command's output. */
    public List<String> log() {
      return json().strings("log");
    }

    /** Returns the link to your own logs, if the server has a {@code LOG_URL_TEMPLATE}. */
    public Optional<String> logUrl() {
      return json().string("log_url");
    }

    /**
     * Returns the reported result, or null if there is none.
     *
     * @throws IllegalStateException if the result was truncated
     */
    public @Nullable Object result() {
      return Results.read(json());
    }

    /** Returns whether the result was too large to store. The limit is 64 KB of JSON. */
    public boolean isResultTruncated() {
      return Results.isTruncated(json());
    }

    /**
     * Returns whether the details didn't fit in the response; see {@link RequestOption#attempt}.
     */
    public boolean areDetailsOmitted() {
      return json().bool("details_omitted").orElse(false);
    }

    /** Returns the error type, such as {@code timeout} or {@code connection_error}. */
    public Optional<String> errorType() {
      return json().string("error_type");
    }

    /** Returns a human-readable description of the error. */
    public Optional<String> errorMessage() {
      return json().string("error_message");
    }
  }
}
