package io.scheduleddb.client;

import java.time.Instant;

/**
 * Selects jobs. A job must meet every condition that is set.
 *
 * <pre>{@code
 * JobFilter open = new JobFilter().label("customer", "42").status(JobStatus.PENDING);
 * client.jobs().list(open).forEach(job -> System.out.println(job.id()));
 * }</pre>
 *
 * <p>This class is mutable: each setter returns the same instance.
 */
public final class JobFilter {
  private final ParameterList parameters = new ParameterList();

  /** Creates a filter that matches all jobs. */
  public JobFilter() {}

  /** Matches jobs with any of these statuses. */
  public JobFilter status(JobStatus... any) {
    for (JobStatus status : any) {
      parameter("status", EnumNames.known(status, JobStatus.UNRECOGNIZED));
    }
    return this;
  }

  /** Matches jobs whose last execution had any of these outcomes. */
  public JobFilter lastOutcome(Outcome... any) {
    for (Outcome outcome : any) {
      parameter("last_outcome", EnumNames.known(outcome, Outcome.UNRECOGNIZED));
    }
    return this;
  }

  /** Selects the jobs that are, or are not, {@linkplain Job#isRetrying retrying}. */
  public JobFilter retrying(boolean retrying) {
    return parameter("retrying", retrying);
  }

  /** Selects the healthy or the unhealthy jobs, among those that have a {@link Job#health}. */
  public JobFilter healthy(boolean healthy) {
    return parameter("health", healthy ? "healthy" : "unhealthy");
  }

  /** Matches jobs with this label. If called repeatedly, all labels must match. */
  public JobFilter label(String key, String value) {
    return parameter("label", key + ":" + value);
  }

  /** Matches jobs in this queue. */
  public JobFilter queue(String name) {
    return parameter("queue", name);
  }

  /** Matches jobs that depend directly on this job. */
  public JobFilter after(String jobId) {
    return parameter("after", jobId);
  }

  /** Matches the children of the execution with this {@link Execution#executionId()}. */
  public JobFilter parent(String executionId) {
    return parameter("parent", executionId);
  }

  /** Matches jobs whose ID, name or URL contains this text, ignoring case. */
  public JobFilter text(String text) {
    return parameter("q", text);
  }

  /**
   * Matches jobs that are next due at or after this instant, and sorts them by that time. Not
   * supported for bulk actions.
   */
  public JobFilter dueFrom(Instant from) {
    return parameter("due_from", from);
  }

  /**
   * Matches jobs that are next due before this instant, and sorts them by that time. Not supported
   * for bulk actions.
   */
  public JobFilter dueTo(Instant to) {
    return parameter("due_to", to);
  }

  /** Matches jobs with this handler. */
  public JobFilter handler(String name) {
    return parameter("handler", name);
  }

  /** Matches jobs whose JSON payload contains this text, ignoring case. */
  public JobFilter payloadContains(String text) {
    return parameter("payload", text);
  }

  /** Like {@link #text}, but also searches the handler and the JSON payload. */
  public JobFilter contains(String text) {
    return parameter("contains", text);
  }

  /** Adds any other parameter of {@code GET /jobs}, such as {@code sort}. */
  public JobFilter parameter(String name, Object value) {
    parameters.add(name, value);
    return this;
  }

  void apply(ApiRequest request) {
    parameters.apply(request);
  }
}
