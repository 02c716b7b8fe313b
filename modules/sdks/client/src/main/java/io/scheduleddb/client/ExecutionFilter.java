package io.scheduleddb.client;

import java.time.Instant;

/**
 * Selects executions across all jobs. Unless {@link #outcome} is set, it matches executions that
 * failed permanently.
 *
 * <p>This class is mutable: each setter returns the same instance.
 */
public final class ExecutionFilter {
  private final ParameterList parameters = new ParameterList();

  /** Creates a filter that matches all failed executions. */
  public ExecutionFilter() {}

  /** Matches executions with any of these outcomes. */
  public ExecutionFilter outcome(Outcome... any) {
    for (Outcome outcome : any) {
      parameter("status", EnumNames.known(outcome, Outcome.UNRECOGNIZED));
    }
    return this;
  }

  /** Matches executions of this job. */
  public ExecutionFilter job(String id) {
    return parameter("job", id);
  }

  /** Matches executions of jobs with this label. If called repeatedly, all labels must match. */
  public ExecutionFilter label(String key, String value) {
    return parameter("label", key + ":" + value);
  }

  /** Matches executions whose outcome was recorded at or after this instant. */
  public ExecutionFilter from(Instant from) {
    return parameter("from", from);
  }

  /** Matches executions whose outcome was recorded before this instant. */
  public ExecutionFilter to(Instant to) {
    return parameter("to", to);
  }

  /** Matches executions of jobs in this queue. */
  public ExecutionFilter queue(String name) {
    return parameter("queue", name);
  }

  /** Matches executions of jobs with this handler. */
  public ExecutionFilter handler(String name) {
    return parameter("handler", name);
  }

  /** Matches executions whose JSON payload contains this text, ignoring case. */
  public ExecutionFilter payloadContains(String text) {
    return parameter("payload", text);
  }

  /** Matches executions whose last error or reason contains this text, ignoring case. */
  public ExecutionFilter errorContains(String text) {
    return parameter("error", text);
  }

  /** Matches the executions of a group that {@code GET /executions/errors} lists. */
  public ExecutionFilter errorGroup(String id) {
    return parameter("error_group", id);
  }

  /** Adds any other parameter of {@code GET /executions}. */
  public ExecutionFilter parameter(String name, Object value) {
    parameters.add(name, value);
    return this;
  }

  void apply(ApiRequest request) {
    parameters.apply(request);
  }
}
