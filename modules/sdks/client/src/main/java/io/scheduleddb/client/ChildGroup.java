package io.scheduleddb.client;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of {@link JobContext#children}: all children have ended, or the group has timed out.
 */
public final class ChildGroup extends ApiObject {
  private final Step step;
  private final Supplier<Stream<Child>> children;

  ChildGroup(Step step, Supplier<Stream<Child>> children) {
    super(step.json());
    this.step = step;
    this.children = children;
  }

  /** Returns the number of children. */
  public int total() {
    return step.children();
  }

  /** Returns the number of children that have completed. */
  public int completed() {
    return count(Outcome.COMPLETED);
  }

  /**
   * Returns the number of children with the outcome {@link Outcome#FAILED}, which excludes
   * timeouts.
   */
  public int failed() {
    return count(Outcome.FAILED);
  }

  /** Returns the number of children with this outcome. */
  public int count(Outcome outcome) {
    return step.children(outcome);
  }

  /** Returns whether the timeout ended the wait. The remaining children are then cancelled. */
  public boolean isTimedOut() {
    return json().bool("timed_out").orElse(false);
  }

  /**
   * Checks a group from {@link JobContext#childrenAllowingIncomplete}.
   *
   * @throws ChildrenFailedException unless every child has completed. It names the first causes
   */
  public void throwIfIncomplete() {
    if (completed() < total()) {
      throw new ChildrenFailedException(
          "%d of %d children in the group \"%s\" did not complete%s%s"
              .formatted(
                  total() - completed(),
                  total(),
                  step.name(),
                  isTimedOut() ? " before its timeout" : "",
                  firstCauses()),
          this);
    }
  }

  private String firstCauses() {
    List<String> causes =
        json().objects("failures").stream()
            .map(failure -> new Child(failure, PayloadCodec.plain()))
            .map(child ->
                "\"%s\" %s%s"
                    .formatted(
                        child.key(),
                        JobOutcomeException.describe(child.outcome().orElse(Outcome.UNKNOWN)),
                        child.error().map(error -> " (" + error + ")").orElse("")))
            .toList();
    return causes.isEmpty() ? "" : ": " + String.join(", ", causes);
  }

  /**
   * Lists the children in the order of their creation. The stream fetches pages lazily, and works
   * only while the handler runs.
   */
  public Stream<Child> results() {
    return children.get();
  }

  /** The outcome and result of one child. */
  public static final class Child extends ApiObject {
    private final PayloadCodec codec;

    Child(JsonObject json, PayloadCodec codec) {
      super(json);
      this.codec = codec;
    }

    /** Returns the key under which the child was created. */
    public String key() {
      return requiredString("key");
    }

    /** Returns the ID of the child's job. */
    public String jobId() {
      return requiredString("job_id");
    }

    /** Returns the outcome, or empty if the child hadn't ended when the group timed out. */
    public Optional<Outcome> outcome() {
      return json()
          .string("outcome")
          .map(word -> EnumNames.constant(Outcome.class, word, Outcome.UNRECOGNIZED));
    }

    /** Returns why the child didn't complete, or empty if it did or no cause is known. */
    public Optional<String> error() {
      return json().string("error");
    }

    /**
     * Returns the result, which a failed child can have too, or null if there is none.
     *
     * @throws IllegalStateException if the result was truncated or omitted
     */
    public @Nullable Object result() {
      return Results.read(json());
    }

    /**
     * Returns {@link #result()} as an instance of {@code type}.
     *
     * @throws IllegalArgumentException if the client's {@link PayloadCodec} cannot convert it
     */
    public <T> @Nullable T result(Class<T> type) {
      return Payloads.decode(result(), type, codec);
    }

    /** Returns {@link #result()} as the result of the child's task. */
    public <R extends @Nullable Object> R resultOf(Task<?, R> task) {
      return task.resultOf(json(), codec);
    }

    /** Returns whether the result was too large to store. */
    public boolean isResultTruncated() {
      return Results.isTruncated(json());
    }

    /** Returns whether the result was left out, because all results together were too large. */
    public boolean isResultOmitted() {
      return Results.isOmitted(json());
    }
  }
}
