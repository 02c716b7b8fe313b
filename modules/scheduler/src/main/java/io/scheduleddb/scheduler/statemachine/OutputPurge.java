package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.scheduler.statemachine.core.ApplyContext;
import java.time.Instant;
import java.util.List;
import java.util.function.IntFunction;

/// Removes the output of attempts. The attempts and their errors stay, and so does the result of
/// the last one, which a parent or a dependent job may read. Each method returns the number of rows
/// that it has changed.
final class OutputPurge {
  /// Redeliveries can add attempts without limit, so only this many of the latest are examined.
  private static final int MAX_ATTEMPTS = 1_000;

  private OutputPurge() {}

  /// Removes the output of all attempts of an execution but the last.
  static int earlier(long job, Instant due, ApplyContext context) {
    List<Attempt> attempts = context.writer().lastAttempts(job, due, MAX_ATTEMPTS);
    int rows = 0;
    for (Attempt attempt : attempts.subList(0, Math.max(0, attempts.size() - 1))) {
      for (ExecutionNote<String> note : ExecutionNote.output(attempt.number())) {
        rows += remove(job, due, note, context);
      }
      String excerpt = attempt.result().excerpt();
      if (excerpt != null && !excerpt.isEmpty()) {
        context.writer().record(job, due, attempt.withoutExcerpt());
        rows++;
      }
    }
    return rows;
  }

  /// Removes one part of the output of an execution's last attempt.
  static int last(
      IntFunction<ExecutionNote<String>> part, long job, Instant due, ApplyContext context) {
    List<Attempt> attempts = context.writer().lastAttempts(job, due, 1);
    return attempts.isEmpty()
        ? 0
        : remove(job, due, part.apply(attempts.getLast().number()), context);
  }

  private static int remove(
      long job, Instant due, ExecutionNote<String> note, ApplyContext context) {
    if (context.notes().note(job, due, note) == null) {
      return 0;
    }
    context.notes().putNote(job, due, note, null);
    return 1;
  }
}
