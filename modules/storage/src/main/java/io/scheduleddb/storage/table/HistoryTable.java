package io.scheduleddb.storage.table;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.store.AttemptNames;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads outcomes and attempts. An open execution has no outcome, but may have attempts.
public final class HistoryTable {
  private static final String COMPLETED_AFTER =
      """
      SELECT due FROM
      (SELECT due, outcome FROM ledger WHERE job = ? AND due > ? ORDER BY due LIMIT ?)
      WHERE outcome = 0 ORDER BY due\
      """;

  private static final String OUTCOME =
      CheckedTables.HISTORY.select() + "WHERE job = ? AND due = ?";

  /// Selects a page of a job's executions. The query merges ranges that are already in key order,
  /// so its cost is proportional to the page size. Backfills, redeliveries and executions with
  /// steps are listed even if their first attempt hasn't been made yet. The history of a deleted
  /// job is hidden.
  private static final String EXECUTIONS =
      """
      SELECT o.due, outcome, recorded_at, %s, coalesce(ledger.origin, e.origin, 0)
      FROM (
        SELECT due FROM ledger WHERE job = ?1 AND due < ?2
        UNION
        SELECT due FROM attempt WHERE job = ?1 AND due < ?2
        UNION
        SELECT due FROM slot_entry WHERE job = ?1 AND due < ?2 AND origin >= 2
        UNION SELECT due FROM slot_entry s WHERE job = ?1 AND due < ?2 AND EXISTS (
          SELECT 1 FROM execution_input i WHERE i.job = ?1 AND i.due = s.due AND name = '!steps')
        ORDER BY due DESC LIMIT ?3) o
      LEFT JOIN ledger ON ledger.job = ?1 AND ledger.due = o.due
      LEFT JOIN slot_entry e ON e.job = ?1 AND e.due = o.due
      WHERE EXISTS (SELECT 1 FROM job WHERE number = ?1)
      ORDER BY o.due DESC\
      """
          .formatted(LongColumn.text("ledger.reason"));

  private static final String ATTEMPTS =
      AttemptTable.select(
              "due, number, node, fence, lateness_ms, started_at, ended_at, http_status, "
                  + AttemptTable.EXCERPT
                  + ", error_type, "
                  + AttemptTable.ERROR_MESSAGE
                  + ", retry_after_ms, waited_ms",
              "job = ?1 AND due BETWEEN ?2 AND ?3")
          + " ORDER BY due DESC, number DESC";

  private static final String LAST_ENDED =
      "SELECT due FROM ledger WHERE job = ? ORDER BY +recorded_at DESC, due DESC LIMIT 1";
  private static final String LAST_RESPONSE = AttemptTable.selectLast(AttemptTable.EXCERPT);

  private final Session session;

  public HistoryTable(Session session) {
    this.session = session;
  }

  public List<Instant> completedAfter(long job, Instant after, int limit) {
    return session.sql(COMPLETED_AFTER).number(job).instant(after).number(limit).all(Row::instant);
  }

  public @Nullable Outcome outcome(long job, Instant due) {
    return session
        .sql(OUTCOME)
        .number(job)
        .instant(due)
        .first(row -> EnumCodes.OUTCOME.word(row.verify(CheckedTables.HISTORY).skip(2).code()));
  }

  /// Implements [io.scheduleddb.api.store.JobStore.Reader#executions].
  public PartialPage<Execution, Instant> executions(
      long job, @Nullable Instant before, int limit, long maxBytes) {
    long below = before == null ? Long.MAX_VALUE : before.toEpochMilli();
    List<Execution> found =
        session
            .sql(EXECUTIONS)
            .number(job)
            .number(below)
            .number(limit)
            .all(HistoryTable::readExecution);
    if (found.isEmpty()) {
      return PartialPage.complete(found);
    }
    AttemptCollector tries = tries(job, found.getLast().due(), found.getFirst().due(), maxBytes);
    List<Execution> whole = new ArrayList<>();
    for (Execution execution : found) {
      if (tries.has(execution.due())) {
        whole.add(execution.with(tries.of(execution.due())));
      }
    }
    return new PartialPage<>(whole, found.stream().skip(whole.size()).map(Execution::due).toList());
  }

  public @Nullable Instant lastEnded(long job) {
    return session.sql(LAST_ENDED).number(job).first(Row::instant);
  }

  public @Nullable String lastResponse(long job, Instant due) {
    return session.sql(LAST_RESPONSE).number(job).instant(due).first(Row::textOrNull);
  }

  /// Returns the attempts of one execution.
  public List<Attempt> attempts(long job, Instant due) {
    return lastAttempts(job, due, Integer.MAX_VALUE);
  }

  /// Returns up to `limit` of the latest attempts of one execution, in order.
  public List<Attempt> lastAttempts(long job, Instant due, int limit) {
    Deque<Attempt> attempts = new ArrayDeque<>();
    session
        .sql(ATTEMPTS)
        .number(job)
        .instant(due)
        .instant(due)
        .each(row -> {
          attempts.addFirst(readAttempt(row.skip(1)));
          return attempts.size() < limit;
        });
    return List.copyOf(attempts);
  }

  private AttemptCollector tries(long job, Instant from, Instant to, long maxBytes) {
    AttemptCollector tries = new AttemptCollector(maxBytes);
    session.sql(ATTEMPTS).number(job).instant(from).instant(to).each(tries::take);
    return tries;
  }

  /// Collects attempts by execution, newest first, until the byte budget is exhausted.
  private static final class AttemptCollector {
    private final Map<Instant, Deque<Attempt>> byDue = new HashMap<>();
    private long room;
    private @Nullable Instant left;

    AttemptCollector(long room) {
      this.room = room;
    }

    /// Adds an attempt. Attempts arrive in descending order.
    boolean take(Row row) {
      Instant due = row.instant();
      if (room <= 0 && !byDue.containsKey(due)) {
        left = due;
        return false;
      }
      Attempt attempt = readAttempt(row);
      byDue.computeIfAbsent(due, _ -> new ArrayDeque<>()).addFirst(attempt);
      room -= attempt.length();
      return true;
    }

    /// Returns whether all attempts of an execution were collected.
    boolean has(Instant due) {
      return left == null || due.isAfter(left);
    }

    List<Attempt> of(Instant due) {
      Deque<Attempt> attempts = byDue.get(due);
      return attempts == null ? List.of() : List.copyOf(attempts);
    }
  }

  private static Execution readExecution(Row row) {
    Instant due = row.instant();
    Long outcome = row.numberOrNull();
    return new Execution(
        due,
        outcome == null ? null : EnumCodes.OUTCOME.word(outcome.intValue()),
        row.instantOrNull(),
        row.textOrNull(),
        List.of(),
        EnumCodes.ORIGIN.word(row.code()));
  }

  private static Attempt readAttempt(Row row) {
    int number = row.code();
    AttemptNames names = AttemptNames.parse(row.text());
    long fence = row.number();
    Duration lateness = row.millis();
    return new Attempt(
        number,
        names.node(),
        fence,
        lateness,
        readResult(row),
        row.millis(),
        names.worker(),
        names.diagnostics());
  }

  private static Attempt.Result readResult(Row row) {
    Instant startedAt = row.instant();
    Instant endedAt = row.instant();
    int httpStatus = row.code();
    String excerpt = row.textOrNull();
    Long error = row.numberOrNull();
    ErrorType errorType = error == null ? null : EnumCodes.ERROR.word(error.intValue());
    return new Attempt.Result(
        startedAt, endedAt, httpStatus, excerpt, errorType, row.textOrNull(), row.millisOrNull());
  }
}
