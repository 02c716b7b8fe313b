package io.scheduleddb.client;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** One run of a group of jobs that depend on each other. */
public final class JobGraph extends ApiObject {
  JobGraph(JsonObject json) {
    super(json);
  }

  /** Returns the run's scheduled time, or empty if there has been no run. */
  public Optional<Instant> scheduledAt() {
    return json().instant("scheduled_at");
  }

  /** Returns the jobs, each after its predecessors. */
  public List<Step> steps() {
    return json().objects("jobs").stream().map(Step::new).toList();
  }

  /** Returns whether the graph has more jobs than the response contains. */
  public boolean isTruncated() {
    return json().bool("truncated").orElse(false);
  }

  /** The state of one job in the run. */
  public static final class Step extends ApiObject {
    Step(JsonObject json) {
      super(json);
    }

    /** Returns the job's ID. */
    public String id() {
      return requiredString("id");
    }

    /** Returns the IDs of the job's predecessors. */
    public List<String> after() {
      return json().strings("after");
    }

    /**
     * Returns {@code waiting}, {@code scheduled}, {@code running}, {@code retrying} or an outcome.
     */
    public String state() {
      return requiredString("state");
    }

    /** Returns the IDs of the predecessors that have not finished. */
    public List<String> waitingFor() {
      return json().strings("waiting_for");
    }

    /** Returns the reason for the outcome, such as the predecessor that failed. */
    public Optional<String> reason() {
      return json().string("reason");
    }
  }
}
