package io.scheduleddb.api;

import java.util.List;

/// Carries a [Problem] to the code that responds to the client. It normally means that the request
/// changed nothing. However, if a submitted command fails with [Problem.Kind#UNAVAILABLE], the
/// outcome is unknown. Retrying with the same ID or idempotency key is then safe.
public final class ProblemException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient Problem problem;

  public ProblemException(Problem problem) {
    super(problem.kind() + ": " + problem.detail(), null, false, false);
    this.problem = problem;
  }

  public ProblemException(Problem.Kind kind, String detail) {
    this(Problem.of(kind, detail));
  }

  public ProblemException(Problem.Code code, String detail) {
    this(Problem.of(code, detail));
  }

  /// Creates the conflict that refuses an event.
  public ProblemException(Problem.Reason reason, String detail) {
    this(new Problem(Problem.Kind.CONFLICT, null, detail, List.of(), null, reason));
  }

  public Problem problem() {
    return problem;
  }
}
