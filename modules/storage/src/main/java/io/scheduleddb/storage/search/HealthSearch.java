package io.scheduleddb.storage.search;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.schema.SplitSpec;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import io.scheduleddb.storage.table.ExecutionRow;
import io.scheduleddb.storage.table.SlotTable;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds unhealthy jobs, and the executions that may be overdue. Entries that aren't selected are
/// skipped within SQLite, a window at a time, without decoding their jobs.
public record HealthSearch(Session session) {
  /// The entries per call, which take about two milliseconds if none is selected.
  static final int WINDOW = 2_000;

  /// Selects the jobs that `JobHealth.of` finds unhealthy.
  static final String UNHEALTHY =
      "FROM job INDEXED BY job_unhealthy WHERE (failures > 0 OR stall IS NOT NULL) AND recurring = 1 AND status < 10";

  private static final String NEEDING_ATTENTION =
      UNHEALTHY + " AND (status <> 2 OR stall = 'PAUSED')";
  private static final String PAGE =
      "SELECT number " + NEEDING_ATTENTION + " AND number > ? ORDER BY number LIMIT ?";
  private static final String COUNT =
      "SELECT coalesce(stall, 'FAILED'), count(*) " + NEEDING_ATTENTION + " GROUP BY 1";

  private static final String QUEUE =
      """
      coalesce(slot_entry.queue,
        (SELECT queue FROM spec WHERE spec.number = j.number), substr(j.id, 1, instr(j.id, '/')))\
      """;

  /// No column shows whether a job has a rule. A long body is stored elsewhere, so it may have one.
  private static final String MAY_HAVE_RULE =
      """
      EXISTS (SELECT 1 FROM spec WHERE spec.number = j.number
        AND (typeof(body) <> 'blob' OR instr(body, x'%s') > 0))\
      """
          .formatted(SplitSpec.onFailureTag());

  /// Selects the idle holders (stages 4, 9 and 10) and the first waiter (stage 1) of a key that has
  /// both.
  private static final String OF_BLOCKED_KEY =
      """
      CASE WHEN stage IN (4, 9, 10) THEN EXISTS (SELECT 1 %1$s = 1)
        WHEN stage = 1 AND slot_entry.job = (SELECT t.job %1$s = 1 AND t.level >= %2$s
            ORDER BY t.level, t.since, t.job, t.due LIMIT 1)
          THEN EXISTS (SELECT 1 %1$s IN (4, 9, 10))
        ELSE 0 END\
      """
          .formatted(
              "FROM slot_entry t INDEXED BY ticket_by_key"
                  + " WHERE t.queue = slot_entry.queue AND t.key = slot_entry.key AND t.stage",
              QueueTicket.MIN_PRIORITY_LEVEL);

  /// Stage 5 is `READY`.
  private static final String SELECTED =
      """
      EXISTS (SELECT 1 FROM job j WHERE j.number = slot_entry.job AND j.status <> 2 AND CASE
        WHEN j.recurring THEN 1
        WHEN j.overdue_after_ms IS NOT NULL
          THEN j.overdue_after_ms > 0 AND slot_entry.due + j.overdue_after_ms <= ?12
          AND NOT EXISTS (SELECT 1 FROM execution_input i
            WHERE i.job = j.number AND i.due = slot_entry.due AND i.name = '!overdue')
        WHEN slot_entry.due <= ?14 AND (attempt > tried + 1 OR (stage = 5
            AND slot_entry.queue || ' ' || handler NOT IN (SELECT value FROM json_each(?15)))
            OR %3$s)
          THEN CASE WHEN %1$s IN (SELECT value FROM json_each(?16)) THEN %2$s
            ELSE %1$s NOT IN (SELECT value FROM json_each(?17)) END
        ELSE %1$s NOT IN (SELECT value FROM json_each(?11)) END)\
      """
          .formatted(QUEUE, MAY_HAVE_RULE, OF_BLOCKED_KEY);

  private static final String OPEN_RUNS =
      " FROM dependent_run r INDEXED BY dependent_run_open WHERE state < 2 AND job > ?1";
  private static final String RUNS_WINDOW_END =
      "SELECT job" + OPEN_RUNS + " ORDER BY job LIMIT 1 OFFSET " + WINDOW;
  private static final String DEPENDENTS =
      "SELECT DISTINCT job"
          + OPEN_RUNS
          + """
           AND job <= ?2 AND EXISTS (SELECT 1 FROM job j
            WHERE j.number = r.job AND j.status <> 2 AND j.status < 10 AND CASE
              WHEN j.recurring THEN r.state = 1
              ELSE r.state = 0 AND j.overdue_after_ms > 0 AND j.updated_at + j.overdue_after_ms <= ?3
                AND NOT EXISTS (SELECT 1 FROM execution_input i
                  WHERE i.job = j.number AND i.due = 0 AND i.name = '!overdue') END)
          ORDER BY job LIMIT ?4\
          """;

  private static final Range BY_START = Range.of("", "at <> -1", "1", "slot, at, job, due");
  private static final Range RETRIES =
      Range.of("INDEXED BY slot_entry_retry", "attempt > tried + 1", "1", "job, at, slot, due");

  /// See `ExecutionRow` for the kinds of leases.
  private static final Range RELEASED =
      Range.of("INDEXED BY lease_by_kind", "lease_kind = 3", "attempt = tried + 1", "job, due");

  /// The queries for one index. The first eight parameters are the keys of two entries.
  private record Range(String windowEnd, String entries) {
    /// @param condition defines the range of the index
    /// @param filter selects among its rows
    static Range of(String index, String condition, String filter, String order) {
      String from =
          " FROM slot_entry %s WHERE %s AND (%s) > (%s) AND (%s) <= (%s)"
              .formatted(
                  index, condition, order, parameters(order, 1), order, parameters(order, 5));
      return new Range(
          "SELECT slot, at, job, due" + from + " ORDER BY " + order + " LIMIT 1 OFFSET " + WINDOW,
          "SELECT %s%s AND +at > ?9 AND +at <= ?10 AND %s AND %s ORDER BY %s LIMIT ?13"
              .formatted(SlotTable.COLUMNS, from, filter, SELECTED, order));
    }

    private static String parameters(String order, int first) {
      List<String> key = List.of("slot", "at", "job", "due");
      return Stream.of(order.split(", "))
          .map(column -> "?" + (first + key.indexOf(column)))
          .collect(Collectors.joining(", "));
    }
  }

  public List<Long> needingAttention(long after, int limit) {
    return session.sql(PAGE).number(after).number(limit).all(Row::number);
  }

  public Map<JobHealth.Reason, Long> countNeedingAttention() {
    return session
        .sql(COUNT)
        .all(row -> Map.entry(JobHealth.Reason.valueOf(row.text()), row.number()))
        .stream()
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  public HealthStore.Page candidates(
      HealthStore.Section section, @Nullable SlotEntry after, HealthStore.Selection selection) {
    Instant from = section.startsAfter(selection.now());
    Instant until = section.startsUntil(selection.now());
    Range range =
        switch (section) {
          case UNTIMED, STARTED -> BY_START;
          case BACKOFF -> RETRIES;
          case RELEASED -> RELEASED;
        };
    SlotEntry start = after != null ? after : key(from, 0, selection);
    SlotEntry last = key(until, Long.MAX_VALUE, selection);
    SlotEntry end =
        between(range.windowEnd, start, last)
            .first(
                row -> new SlotEntry(row.number(), row.instant(), row.number(), row.instant(), 1));
    List<SlotEntry> entries =
        between(range.entries, start, end == null ? last : end)
            .instant(from)
            .instant(until)
            .text(jsonArray(selection.scopes().keySet()))
            .instant(selection.horizon())
            .number(selection.limit())
            .instant(selection.horizon().minus(JobHealth.PATIENCE))
            .text(jsonArray(selection.excusedHandlers()))
            .text(queues(selection, HealthStore.Scope.SUSPECTS_WITH_RULE))
            .text(queues(selection, HealthStore.Scope.NONE))
            .all(ExecutionRow::readEntry);
    return new HealthStore.Page(
        entries, entries.size() == selection.limit() ? entries.getLast() : end);
  }

  public HealthStore.Dependents dependents(long after, Instant horizon, int limit) {
    Long end = session.sql(RUNS_WINDOW_END).number(after).first(Row::number);
    List<Long> jobs =
        session
            .sql(DEPENDENTS)
            .number(after)
            .number(end == null ? Long.MAX_VALUE : end)
            .instant(horizon)
            .number(limit)
            .all(Row::number);
    return new HealthStore.Dependents(jobs, jobs.size() == limit ? jobs.getLast() : end);
  }

  private static SlotEntry key(Instant at, long job, HealthStore.Selection selection) {
    return new SlotEntry(Math.floorDiv(at.toEpochMilli(), selection.slotMillis()), at, job, at, 1);
  }

  private SqlStatement between(String query, SlotEntry after, SlotEntry last) {
    SqlStatement statement = session.sql(query);
    for (SlotEntry key : List.of(after, last)) {
      statement.number(key.slot()).instant(key.at()).number(key.job()).instant(key.due());
    }
    return statement;
  }

  private static String queues(HealthStore.Selection selection, HealthStore.Scope scope) {
    Map<String, HealthStore.Scope> scopes = selection.scopes();
    return jsonArray(scopes.keySet().stream().filter(each -> scopes.get(each) == scope).toList());
  }

  /// The names of queues and handlers have no character that JSON escapes.
  private static String jsonArray(Collection<String> names) {
    return names.stream().map(name -> '"' + name + '"').collect(Collectors.joining(",", "[", "]"));
  }
}
