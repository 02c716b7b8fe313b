package io.scheduleddb.testkit.model;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ExecutionCommand;
import io.scheduleddb.api.log.ManualRunCommand;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The attempts and outcomes that the log has recorded for one job.
public final class AttemptHistory {
  private final TreeMap<Instant, Instant> retries = new TreeMap<>();
  private final Map<Instant, Set<Integer>> throttled = new HashMap<>();
  private final Map<Instant, Set<Integer>> aborted = new HashMap<>();
  private final TreeMap<Instant, Outcome> outcomes = new TreeMap<>();

  void log(ExecutionCommand.RecordAttempt record) {
    if (record.attempt().result().errorType() == ErrorType.CANCELLED) {
      aborted
          .computeIfAbsent(record.entry().due(), _ -> new HashSet<>())
          .add(record.attempt().number());
    }
    if (isThrottled(record)) {
      throttled
          .computeIfAbsent(record.entry().due(), _ -> new HashSet<>())
          .add(record.attempt().number());
    }
    if (record.verdict() instanceof ExecutionCommand.Verdict.Retry retry) {
      retries.put(record.entry().due(), retry.at());
    }
  }

  /// Ends the backoff of the selected retries at `now`.
  void retryNow(ManualRunCommand.RetryJob retry, Instant now) {
    retries.replaceAll((due, at) -> isSelected(retry, due) && at.isAfter(now) ? now : at);
  }

  /// Returns whether a "retry now" request applies to the execution at `due`.
  public static boolean isSelected(ManualRunCommand.RetryJob retry, Instant due) {
    return retry.only().isEmpty() || retry.only().contains(due);
  }

  /// Reopens a finished execution for redelivery.
  void reopen(Instant due) {
    outcomes.remove(due);
    retries.remove(due);
  }

  /// Returns the number of failed attempts of an execution, up to and including `record`. A 429
  /// response with `Retry-After` doesn't count.
  public int failures(ExecutionCommand.RecordAttempt record) {
    int before = record.entry().cause().before();
    int number = record.attempt().number();
    long excused =
        throttled.getOrDefault(record.entry().due(), Set.of()).stream()
            .filter(each -> each > before && each < number)
            .count();
    return number - before - (int) excused - (isThrottled(record) ? 1 : 0);
  }

  private static boolean isThrottled(ExecutionCommand.RecordAttempt record) {
    Attempt.Result result = record.attempt().result();
    return result.httpStatus() == 429 && result.retryAfter() != null;
  }

  /// Returns whether an attempt was recorded as aborted. A redelivery doesn't change that.
  public boolean wasAborted(Instant due, int attempt) {
    return aborted.getOrDefault(due, Set.of()).contains(attempt);
  }

  /// Returns the earliest start time of an execution's next attempt.
  public Instant retryAt(Instant due) {
    return retries.getOrDefault(due, Instant.MIN);
  }

  /// Returns the due times that have an outcome, newest first, after skipping the newest `passed`
  /// of them.
  public List<Instant> over(int passed) {
    return outcomes.descendingKeySet().stream().skip(passed).toList();
  }

  public Map<Instant, Outcome> outcomes() {
    return outcomes;
  }
}
