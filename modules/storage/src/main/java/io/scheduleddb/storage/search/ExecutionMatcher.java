package io.scheduleddb.storage.search;

import io.scheduleddb.api.delivery.ErrorFilter;
import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.LastError;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.ResumableHandlers;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import io.scheduleddb.storage.table.AttemptTable;
import io.scheduleddb.storage.table.EnumCodes;
import io.scheduleddb.storage.table.ExecutionInputTable;
import io.scheduleddb.storage.table.JobNumbers;
import io.scheduleddb.storage.table.JobTable;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Checks executions against the conditions of a filter that need other tables. Counts its queries,
/// so that a search can bound its work.
final class ExecutionMatcher {
  /// Selects from the children of the execution whose ID is its parameter.
  static final String CHILDREN =
      "(SELECT job FROM job_label WHERE key = '" + ParentLink.LABEL + "' AND value = ?)";

  /// More rows than this are too many to sort in one step of a search.
  private static final int MAX_CHILD_ROWS = 50_000;

  private static final String HAS_MANY_CHILDREN =
      "SELECT 1 FROM "
          + CHILDREN
          + " LEFT JOIN ledger USING (job) LIMIT 1 OFFSET "
          + MAX_CHILD_ROWS;
  private static final String JOB = "SELECT id, status FROM job WHERE number = ?";
  private static final String QUEUE = "SELECT queue FROM spec WHERE number = ?";
  private static final String URL =
      "SELECT " + LongColumn.text("url") + " FROM spec WHERE number = ?";
  private static final String LABEL =
      "SELECT 1 FROM job_label WHERE key = ? AND value = ? AND job = ?";

  /// The columns of an attempt for [#readError].
  static final String ERROR =
      "error_type, http_status, " + AttemptTable.ERROR_MESSAGE + ", " + AttemptTable.EXCERPT;

  private static final String LAST_ERROR = AttemptTable.selectLast(ERROR);

  /// An execution with steps keeps its handler when its job gets another.
  private static final String HANDLER =
      "SELECT 1 FROM spec WHERE number = ?1 AND handler = ?3 UNION ALL"
          + " SELECT 1 FROM slot_entry INDEXED BY slot_entry_by_occurrence"
          + " WHERE job = ?1 AND due = ?2 AND handler IN (?3, ?4)";

  private static final String CONTENT =
      "SELECT size, "
          + ContentScan.COLUMNS
          + " FROM spec CROSS JOIN job USING (number) WHERE number = ?";

  private final Session session;
  private final HistoryEntry.Filter filter;
  private final Set<Long> jobs;
  private final JobNumbers numbers;
  private int queries;

  /// The ID and status of a matching execution's job.
  record Owner(JobId id, JobStatus status) {}

  ExecutionMatcher(Session session, HistoryEntry.Filter filter) {
    this.session = session;
    this.filter = filter;
    JobTable table = new JobTable(session);
    this.jobs =
        filter.jobs().stream()
            .map(table::job)
            .filter(Objects::nonNull)
            .map(Job::number)
            .collect(Collectors.toSet());
    this.numbers = JobNumbers.of(filter.namespace(), session);
  }

  /// Returns the numbers of the existing jobs that the filter names.
  Set<Long> jobs() {
    return jobs;
  }

  /// Returns the filter's parent if a search should read [#CHILDREN] instead of all executions.
  @Nullable String parent() {
    String parent = filter.labels().get(ParentLink.LABEL);
    return parent == null || query(HAS_MANY_CHILDREN).text(parent).first(Row::number) != null
        ? null
        : parent;
  }

  JobNumbers numbers() {
    return numbers;
  }

  /// Returns whether the filter names jobs, none of which exists.
  boolean matchesNothing() {
    return !filter.jobs().isEmpty() && jobs.isEmpty();
  }

  /// Returns the number of queries so far.
  int queries() {
    return queries;
  }

  /// Returns the execution's job, or null if the filter excludes the execution or the job was
  /// deleted.
  @Nullable Owner match(long job, Instant due, @Nullable String reason) {
    boolean matches =
        numbers.has(job)
            && (jobs.isEmpty() || jobs.contains(job))
            && filter.labels().entrySet().stream().allMatch(label -> hasLabel(job, label))
            && (filter.queues().isEmpty() || isInQueue(job))
            && hasHandler(job, due)
            && hasContent(job, due)
            && hasWorker(job, due)
            && (filter.errors().equals(ErrorFilter.ANY) || hasError(job, due, reason));
    return matches
        ? query(JOB)
            .number(job)
            .first(row -> new Owner(new JobId(row.text()), EnumCodes.STATUS.word(row.code())))
        : null;
  }

  private boolean hasLabel(long job, Map.Entry<String, String> label) {
    return query(LABEL).text(label.getKey()).text(label.getValue()).number(job).first(Row::number)
        != null;
  }

  private boolean isInQueue(long job) {
    String queue = query(QUEUE).number(job).first(Row::textOrNull);
    return queue != null && filter.queues().contains(queue);
  }

  private boolean hasHandler(long job, Instant due) {
    String handler = filter.content().handler();
    return handler == null
        || query(HANDLER)
                .number(job)
                .instant(due)
                .text(handler)
                .text(ResumableHandlers.marked(handler))
                .first(Row::number)
            != null;
  }

  private boolean hasWorker(long job, Instant due) {
    String worker = filter.content().worker();
    if (worker == null) {
      return true;
    }
    queries += WorkerQuery.LOOKUPS;
    return worker.equals(WorkerQuery.ofExecution(session, job, due));
  }

  private boolean hasContent(long job, Instant due) {
    if (!filter.content().readsPayload() && !filter.content().readsKeys()) {
      return true;
    }
    ContentFilter.Fields ofJob =
        query(CONTENT)
            .number(job)
            .first(row -> {
              queries += row.code() / ContentScan.BYTES_PER_LOOKUP;
              return ContentScan.fields(row, filter.content());
            });
    if (ofJob == null) {
      return false;
    }
    if (!filter.content().readsPayload()) {
      return filter.content().ofAnyHandler().matches(ofJob);
    }
    String own = ExecutionInputTable.note(session, job, due, ExecutionNote.PAYLOAD);
    queries += 1 + (own == null ? 0 : own.length() / ContentScan.BYTES_PER_LOOKUP);
    return filter.content().ofAnyHandler().matches(ofJob.withPayload(own));
  }

  private boolean hasError(long job, Instant due, @Nullable String reason) {
    LastError error = query(LAST_ERROR).number(job).instant(due).first(ExecutionMatcher::readError);
    String url =
        filter.errors().group() == null ? null : query(URL).number(job).first(Row::textOrNull);
    return filter.errors().matches(error == null ? LastError.ofReason(reason) : error, reason, url);
  }

  static LastError readError(Row row) {
    Long type = row.numberOrNull();
    return new LastError(
        type == null ? null : EnumCodes.ERROR.word(type.intValue()),
        row.code(),
        row.textOrNull(),
        row.textOrNull());
  }

  private SqlStatement query(String sql) {
    queries++;
    return session.sql(sql);
  }
}
