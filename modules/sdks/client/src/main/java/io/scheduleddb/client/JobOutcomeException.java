package io.scheduleddb.client;

import io.scheduleddb.client.replay.StepId;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Thrown for the result of a job that has ended without completing. */
public final class JobOutcomeException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String jobId;
  private final Outcome outcome;
  private final transient @Nullable Execution execution;
  private final transient ChildGroup.@Nullable Child child;

  JobOutcomeException(Job job, Outcome outcome, @Nullable Execution execution) {
    super(
        "the job \"%s\" %s%s"
            .formatted(
                job.id(),
                describe(outcome),
                Optional.ofNullable(execution)
                    .flatMap(JobOutcomeException::error)
                    .or(job::reason)
                    .map(text -> ": " + text)
                    .orElse("")));
    this.jobId = job.id();
    this.outcome = outcome;
    this.execution = execution;
    this.child = null;
  }

  /** Creates the exception of {@link JobContext#call}. */
  JobOutcomeException(StepId call, ChildGroup.Child child) {
    super(
        "the call %s %s%s"
            .formatted(
                call,
                describe(child.outcome().orElse(Outcome.TIMEOUT)),
                child.error().map(text -> ": " + text).orElse("")));
    this.jobId = child.jobId();
    this.outcome = child.outcome().orElse(Outcome.TIMEOUT);
    this.execution = null;
    this.child = child;
  }

  static String describe(Outcome outcome) {
    return switch (outcome) {
      case COMPLETED, FAILED -> EnumNames.of(outcome);
      case TIMEOUT -> "timed out";
      case CANCELLED, SKIPPED, MISSED -> "was " + EnumNames.of(outcome);
      case UNKNOWN, UNRECOGNIZED -> "has an unknown outcome";
    };
  }

  private static Optional<String> error(Execution execution) {
    List<Execution.Attempt> attempts = execution.attempts();
    return attempts.isEmpty() || execution.outcome().orElseThrow() == Outcome.CANCELLED
        ? execution.reason()
        : attempts.getLast().errorMessage().or(execution::reason);
  }

  /** Returns the job's ID. */
  public String jobId() {
    return jobId;
  }

  /** Returns how the job has ended. */
  public Outcome outcome() {
    return outcome;
  }

  /** Returns the child with its error and result, if {@link JobContext#call} has thrown this. */
  public Optional<ChildGroup.Child> child() {
    return Optional.ofNullable(child);
  }

  /** Returns the execution with its attempts and stack traces, if the history has one. */
  public Optional<Execution> execution() {
    return Optional.ofNullable(execution);
  }
}
