package io.scheduleddb.storage.search;

import static io.scheduleddb.api.delivery.ExecutionState.Untimed.PARKED;
import static io.scheduleddb.api.delivery.ExecutionState.Untimed.QUEUED;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.store.QueueBacklog;
import io.scheduleddb.api.store.QueueDemand;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.RetryCounts;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import io.scheduleddb.storage.table.EnumCodes;
import io.scheduleddb.storage.table.ExecutionRow;
import io.scheduleddb.storage.table.JobNumbers;
import io.scheduleddb.storage.table.QueueTicketTable;
import io.scheduleddb.storage.table.SlotTable;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Reads the waiting executions of one queue.
public final class QueueBacklogQuery {
  /// The number of jobs that one batch examines.
  private static final int MAX_JOBS = 10_000;

  /// After this many executions, each further handler is counted only up to the minimum.
  private static final int MAX_COUNTED = 5 * QueueStore.Load.MOST;

  private static final int MIN_COUNTED_PER_HANDLER = 1_000;

  private static final String OLDEST_JOB =
      "SELECT number FROM spec INDEXED BY spec_by_queue WHERE queue = ? AND number <= ? ORDER BY number DESC LIMIT 1 OFFSET ?";
  private static final String ENTRIES =
      "SELECT "
          + SlotTable.COLUMNS
          + """
          , id, status, recurring
          FROM (SELECT number FROM spec INDEXED BY spec_by_queue
                WHERE queue = ?1 AND (?2 IS NULL OR handler = ?2) AND number > ?3 AND number <= ?4) s
            CROSS JOIN slot_entry INDEXED BY slot_entry_by_occurrence ON job = s.number
            CROSS JOIN (SELECT number, id, status, recurring, next_due FROM job) j ON j.number = s.number
          WHERE (job < ?4 OR due < ?5) AND (at BETWEEN 0 AND ?6 OR at IN (?7, ?8))
            AND NOT (recurring AND due IS next_due)
          ORDER BY s.number DESC, due DESC LIMIT ?9\
          """;
  private static final String READY =
      " FROM slot_entry INDEXED BY ticket_ready WHERE stage = 5 AND queue = ? AND handler ";
  private static final String NEXT_HANDLER = "SELECT min(handler)" + READY + "> ?";
  private static final String COUNT_READY =
      "SELECT count(*) FROM (SELECT 1" + READY + "= ? LIMIT ?)";
  private static final String COUNT_AT_STAGE =
      """
      SELECT handler, count(*)
      FROM (SELECT handler FROM slot_entry INDEXED BY ticket_by_stage WHERE queue = ? AND stage = ? LIMIT ?)
      WHERE handler IS NOT NULL GROUP BY handler\
      """;

  private static final String RETRIES =
      """
      SELECT queue, sum(at > ?3 AND at <= ?4), count(*)
      FROM (SELECT job, at FROM slot_entry INDEXED BY slot_entry_retry
            WHERE attempt > tried + 1 AND job BETWEEN ?1 AND ?2 LIMIT ?5)
      LEFT JOIN spec ON number = job GROUP BY queue\
      """;

  private QueueBacklogQuery() {}

  /// Implements [OpenExecutionStore#retryCounts].
  public static RetryCounts retryCounts(
      Session session, @Nullable NamespaceName namespace, Instant now) {
    record Count(@Nullable String queue, int retrying, int examined) {}
    JobNumbers jobs = JobNumbers.of(namespace, session);
    List<Count> counts =
        session
            .sql(RETRIES)
            .number(jobs.first())
            .number(jobs.last())
            .instant(now)
            .instant(JobSpec.LAST_START)
            .number(RetryCounts.MAX_EXAMINED)
            .all(row -> new Count(row.textOrNull(), row.code(), row.code()));
    Map<String, Integer> byQueue = new HashMap<>();
    for (Count count : counts) {
      if (count.queue != null && count.retrying > 0) {
        byQueue.put(count.queue, count.retrying);
      }
    }
    return new RetryCounts(
        byQueue, counts.stream().mapToInt(Count::examined).sum() < RetryCounts.MAX_EXAMINED);
  }

  /// Implements [OpenExecutionStore#backlog].
  public static QueueBacklog.Batch batch(
      Session session, QueueBacklog.Selection selection, Instant now, int limit) {
    QueueBacklog.Position before = selection.before();
    Long beyond =
        session
            .sql(OLDEST_JOB)
            .text(selection.queue())
            .number(before.job())
            .number(MAX_JOBS)
            .first(Row::number);
    List<QueueBacklog.Item> items =
        session
            .sql(ENTRIES)
            .text(selection.queue())
            .text(selection.content().handler())
            .number(beyond == null ? 0 : beyond)
            .number(before.job())
            .instant(before.due())
            .instant(now)
            .instant(QUEUED.encoded())
            .instant(PARKED.encoded())
            .number(limit)
            .all(QueueBacklogQuery::read);
    if (items.size() == limit) {
      return new QueueBacklog.Batch(
          matching(session, selection.content(), items), items.getLast().position());
    }
    return new QueueBacklog.Batch(
        matching(session, selection.content(), items),
        beyond == null
            ? null
            : new QueueBacklog.Position(beyond, Instant.ofEpochMilli(Long.MAX_VALUE)));
  }

  private static List<QueueBacklog.Item> matching(
      Session session, ContentFilter content, List<QueueBacklog.Item> items) {
    if (content.equals(new ContentFilter(content.handler(), null, null))) {
      return items;
    }
    ExecutionMatcher matcher = new ExecutionMatcher(session, HistoryEntry.Filter.of(content));
    return items.stream()
        .filter(item -> matcher.match(item.entry().job(), item.entry().due(), null) != null)
        .toList();
  }

  private static QueueBacklog.Item read(Row row) {
    return new QueueBacklog.Item(
        ExecutionRow.readEntry(row),
        new JobId(row.text()),
        EnumCodes.STATUS.word(row.code()),
        row.flag());
  }

  /// Implements [QueueStore.Reader#demand].
  public static QueueDemand demand(Session session, String queue) {
    QueueDemand demand = new QueueDemand();
    String handler = "";
    int rowsLeft = MAX_COUNTED;
    for (int i = 0; i < QueueDemand.MAX_HANDLERS; i++) {
      handler = session.sql(NEXT_HANDLER).text(queue).text(handler).first(Row::textOrNull);
      if (handler == null) {
        break;
      }
      SqlStatement count = session.sql(COUNT_READY).text(queue).text(handler);
      int limit = Math.clamp(rowsLeft, MIN_COUNTED_PER_HANDLER, QueueStore.Load.MOST);
      int ready = Objects.requireNonNull(count.number(limit).first(Row::code));
      demand.add(handler, Stage.READY, ready);
      rowsLeft -= ready;
    }
    for (Stage stage : List.of(Stage.TURN, Stage.KEY)) {
      session
          .sql(COUNT_AT_STAGE)
          .text(queue)
          .number(EnumCodes.STAGE.of(stage))
          .number(QueueDemand.MAX_BEHIND_KEYS)
          .each(row -> {
            demand.add(row.text(), stage, row.code());
            return true;
          });
      demand.addBehindKeys(new QueueTicketTable(session).count(queue, stage, QueueStore.Load.MOST));
    }
    return demand;
  }
}
