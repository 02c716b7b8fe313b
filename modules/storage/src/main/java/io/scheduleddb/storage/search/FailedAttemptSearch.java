package io.scheduleddb.storage.search;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.delivery.AttemptFailure;
import io.scheduleddb.api.delivery.AttemptFailure.Place;
import io.scheduleddb.api.delivery.AttemptFailure.Target;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.LastError;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.store.AttemptNames;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.table.JobNumbers;
import io.scheduleddb.storage.table.PastSpecTable;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the failed attempts of all jobs, newest first.
///
/// The last attempt of a finished execution is in `ledger`, and all others are in `attempt`. Each
/// table has a partial index of its failures, which successful attempts never enter, and a search
/// merges the two. It stops after [#MAX_WORK] rows and queries even if it has found nothing.
public final class FailedAttemptSearch {
  private static final int MAX_WORK = 4_000;
  private static final int BATCH = 256;

  private static final String RANGE =
      """
      SELECT %1$s, job, due, number, %2$s, fence, node, %3$s FROM %4$s INDEXED BY %4$s_failed
      WHERE error_type IS NOT NULL AND %1$s >= ?5 AND (%1$s, job, due) <= (?1, ?2, ?3)
        AND (+%1$s, job, due, number) < (?1, ?2, ?3, ?4)
      ORDER BY %1$s DESC, job DESC, due DESC%5$s LIMIT ?6\
      """;
  private static final String EARLIER =
      RANGE.formatted("ended_at", "ended_at", ExecutionMatcher.ERROR, "attempt", ", number DESC");
  private static final String LAST =
      RANGE.formatted(
          "recorded_at", "recorded_at - ended_before_ms", ExecutionMatcher.ERROR, "ledger", "");
  private static final String TARGET =
      "SELECT queue, handler, " + LongColumn.text("url") + " FROM spec WHERE number = ?";

  private final Session session;
  private final HistoryEntry.Filter filter;
  private final Set<String> queues;
  private final ExecutionMatcher matcher;
  private long pastSpecWork;

  private record Line(Place place, Instant endedAt, long fence, String names, LastError error) {}

  public FailedAttemptSearch(Session session, HistoryEntry.Filter filter, Set<String> queues) {
    this.session = session;
    this.filter = filter;
    this.queues = queues;
    this.matcher = new ExecutionMatcher(session, filter.ofAnyAttempt());
  }

  /// Implements [io.scheduleddb.api.store.OpenExecutionStore#failedAttempts].
  public ResultPage<AttemptFailure, Place> page(Place after, int limit) {
    List<AttemptFailure> found = new ArrayList<>();
    Place place = after;
    int rows = 0;
    boolean hasMore = !matcher.matchesNothing();
    while (hasMore) {
      List<Line> lines = linesAfter(place);
      for (Line line : lines) {
        if (rows++ + matcher.queries() + pastSpecWork >= MAX_WORK) {
          return new ResultPage<>(found, cursor(place));
        }
        AttemptFailure failure = match(line);
        if (failure != null) {
          if (found.size() == limit) {
            return new ResultPage<>(found, cursor(place));
          }
          found.add(failure);
        }
        place = line.place;
      }
      hasMore = lines.size() == BATCH;
    }
    return new ResultPage<>(found, null);
  }

  /// Returns an equivalent position that doesn't reveal a job of another namespace.
  private Place cursor(Place place) {
    JobNumbers own = matcher.numbers();
    return own.has(place.job())
        ? place
        : new Place(place.at(), place.job() > own.last() ? own.last() + 1 : 0, Instant.EPOCH, 0);
  }

  private List<Line> linesAfter(Place place) {
    // The end of the period doesn't limit `ledger`: a cancellation can come long after the attempt.
    Instant to = filter.to();
    Place inPeriod = to == null || place.at().isBefore(to) ? place : Place.before(to);
    return Stream.concat(read(EARLIER, inPeriod), read(LAST, place))
        .sorted(Comparator.comparing(Line::place, Place.NEWEST_FIRST))
        .limit(BATCH)
        .toList();
  }

  private Stream<Line> read(String sql, Place after) {
    return session
        .sql(sql)
        .instant(after.at())
        .number(after.job())
        .instant(after.due())
        .number(after.attempt())
        .instant(Objects.requireNonNullElse(filter.from(), Instant.EPOCH))
        .number(BATCH)
        .all(FailedAttemptSearch::readLine)
        .stream();
  }

  private static Line readLine(Row row) {
    Place place = new Place(row.instant(), row.number(), row.instant(), row.number());
    return new Line(
        place, row.instant(), row.number(), row.text(), ExecutionMatcher.readError(row));
  }

  private @Nullable AttemptFailure match(Line line) {
    long job = line.place.job();
    ExecutionMatcher.Owner owner = matcher.match(job, line.place.due(), null);
    if (owner == null) {
      return null;
    }
    Target target =
        session
            .sql(TARGET)
            .number(job)
            .first(row -> new Target(row.textOrNull(), row.textOrNull(), row.textOrNull()));
    if (target == null) {
      return null;
    }
    JobSpec past = PastSpecTable.replacedAfter(session, job, line.fence);
    pastSpecWork += past == null ? 0 : 1 + past.length() / ContentScan.BYTES_PER_LOOKUP;
    Target used = past == null ? target : Target.of(past);
    AttemptFailure failure =
        new AttemptFailure(
            line.place,
            owner.id(),
            line.endedAt,
            line.error,
            AttemptNames.parse(line.names).worker(),
            used.queue(),
            used.handler(),
            HttpUrl.receiver(target.url()));
    return failure.matches(filter, queues, target) ? failure : null;
  }
}
