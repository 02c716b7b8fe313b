package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ExecutionCommand.Verdict;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The redeliveries and backfills that were requested for one job, and their results.
public final class RedeliveryHistory {
  private final Map<Instant, Integer> asked = new TreeMap<>();
  private final Set<Instant> promised = new HashSet<>();
  private final Map<Instant, List<Instant>> earlier = new TreeMap<>();
  private final Map<Instant, Integer> attempts = new TreeMap<>();
  private final Set<Instant> finished = new HashSet<>();
  private final Set<Instant> purged = new HashSet<>();
  private final Map<Instant, Integer> restarts = new TreeMap<>();

  /// The executions that were cancelled during a call. They end with it, whatever its verdict.
  private final Set<Instant> cancelling = new HashSet<>();

  /// Notes that a success was purged early. A backfill of its time then starts at attempt 1.
  public void purged(Instant due) {
    purged.add(due);
  }

  /// Records a command of the job and returns the due times whose outcome it may have reset.
  List<Instant> log(LoggedCommand logged, long job) {
    return switch (logged.command()) {
      case ExecutionCommand.RecordAttempt record when logged.reply() instanceof Reply.Done -> {
        attempts.put(record.entry().due(), record.attempt().number());
        if (cancelling.remove(record.entry().due()) || record.verdict() instanceof Verdict.Final) {
          finished.add(record.entry().due());
        }
        yield List.of();
      }
      case ExecutionCommand.SkipExecutions skip when logged.reply() instanceof Reply.Done -> {
        finished.add(skip.entry().due());
        yield List.of();
      }
      case ManualRunCommand.CancelExecution cancel when logged.reply() instanceof Reply.Done -> {
        promised.remove(cancel.due());
        if (cancel.inFlight().contains(cancel.due())) {
          cancelling.add(cancel.due());
        } else {
          finished.add(cancel.due());
        }
        yield List.of();
      }
      case ManualRunCommand.RedeliverExecution redeliver
          when logged.reply() instanceof Reply.Placed ->
          ask(List.of(redeliver.due()), true);
      case ManualRunCommand.RedeliverExecutions redeliver
          when logged.reply() instanceof Reply.ExecutionsAdded ->
          ask(
              redeliver.executions().stream()
                  .filter(each -> each.job() == job)
                  .map(HistoryCommand.Recorded::due)
                  .toList(),
              false);
      case ManualRunCommand.BackfillJob backfill
          when logged.reply() instanceof Reply.ExecutionsAdded(int count) ->
          backfill(backfill, count == backfill.dues().size());
      default -> List.of();
    };
  }

  private List<Instant> ask(List<Instant> dues, boolean accepted) {
    // A due time that is reopened has already ended once. If it was part of a backfill, the later
    // due times of that backfill don't wait for it a second time.
    earlier.replaceAll((_, before) -> before.stream().filter(due -> !dues.contains(due)).toList());
    for (Instant due : dues) {
      asked.merge(due, 1, Integer::sum);
      finished.remove(due);
      cancelling.remove(due);
      earlier.remove(due);
      if (accepted) {
        promised.add(due);
      }
    }
    return dues;
  }

  private List<Instant> backfill(ManualRunCommand.BackfillJob backfill, boolean all) {
    if (backfill.again()) {
      for (Instant due : backfill.dues()) {
        if (purged.remove(due)) {
          attempts.remove(due);
          restarts.merge(due, 1, Integer::sum);
        }
      }
    }
    if (all) {
      ask(backfill.dues(), true);
      if (backfill.overlap() != Overlap.ALLOW) {
        List<Instant> dues = backfill.dues();
        dues.forEach(due -> earlier.put(due, dues.subList(0, dues.indexOf(due))));
      }
      return backfill.dues();
    }
    return ask(backfill.dues(), false);
  }

  /// Returns an upper bound on the number of redeliveries and backfills of an execution.
  public int times(Instant due) {
    return asked.getOrDefault(due, 0);
  }

  /// Returns how often a backfill has repeated a purged success, and so begun at attempt 1 again.
  public int restarts(Instant due) {
    return restarts.getOrDefault(due, 0);
  }

  /// Returns the due times whose redelivery or backfill was certainly accepted.
  public Set<Instant> promised() {
    return promised;
  }

  /// Returns an earlier due time of the same backfill that is still open, or null if there is none.
  public @Nullable Instant before(Instant due) {
    return earlier.getOrDefault(due, List.of()).stream()
        .filter(each -> !finished.contains(each))
        .findFirst()
        .orElse(null);
  }

  /// Returns the number of an execution's last recorded attempt, or 0 if there is none.
  public int recorded(Instant due) {
    return attempts.getOrDefault(due, 0);
  }
}
