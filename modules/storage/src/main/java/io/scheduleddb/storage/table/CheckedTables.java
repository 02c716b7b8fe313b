package io.scheduleddb.storage.table;

import io.scheduleddb.storage.sqlite.CheckedTable;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;
import java.util.stream.Stream;

/// The tables with row checksums. The order of the columns is part of the storage format: append
/// new ones, and never reorder them. Every statement that changes a covered column must also store
/// the new checksum; otherwise every replica treats the row as damaged.
public final class CheckedTables {
  /// The longest value that usually stays in its row. Three of them fit into a `WITHOUT ROWID` row
  /// without an overflow page.
  private static final int INLINE_BYTES = 256;

  /// Higher limits keep the spec and the lease of an ordinary job in their rows.
  private static final int INLINE_SPEC_BYTES = 900;

  private static final int INLINE_LEASE_BYTES = 512;

  public static final CheckedTable META =
      CheckedTable.of("meta", "one", "one, term, idx, next_number, next_namespace");
  public static final CheckedTable JOB =
      CheckedTable.of(
              "job",
              "number",
              "number, status, next_due, occurrences, created_at, updated_at, revision, reason,"
                  + " pause_until, pause_misfire, last_outcome, failures, told")
          .searchedBy("id, recurring, health, stall, overdue_after_ms, declaration");
  public static final CheckedTable SPEC =
      CheckedTable.of("spec", "number", "number, trace, body, url, handler")
          .searchedBy("size, fingerprint, zone, queue, name")
          .longBlob("body", INLINE_SPEC_BYTES)
          .longText("url", INLINE_BYTES);
  public static final CheckedTable JOB_LABEL =
      CheckedTable.of("job_label", "key, value, job", "key, value, job");
  public static final CheckedTable SLOT_ENTRY =
      CheckedTable.of(
              "slot_entry",
              "slot, at, job, due",
              "slot, at, job, due, attempt, origin, wanted_overlap, tried, wanted_reason")
          .searchedBy(
              "queue, key, priority, since, asked, stage, maybe_called, rank, handler, deadline,"
                  + " level, lease, lease_queue, request_id, lease_kind, expires_at")
          .longText("wanted_reason", INLINE_BYTES)
          .longBlob("lease", INLINE_LEASE_BYTES);
  public static final CheckedTable SLOT_GRANT =
      CheckedTable.of(
          "slot_grant", "slot", "slot, epoch, owners, fence, uncertain_until, claims_after");
  public static final CheckedTable CALL_CLAIM =
      CheckedTable.of("call_claim", "slot, job, due, attempt", "slot, job, due, attempt, fence");

  public static final CheckedTable LEASE_KEY = CheckedTable.of("lease_key", "one", "one, key");

  public static final CheckedTable LEASE_RATE =
      CheckedTable.of("lease_rate", "namespace", "namespace, next_start");
  public static final CheckedTable WAIT_DEADLINE =
      CheckedTable.of("wait_deadline", "job, due", "job, due, at");
  public static final CheckedTable DEPENDENCY =
      CheckedTable.of("dependency", "job, name", "job, name, predecessor, closed");
  public static final CheckedTable GRAPH_NODE =
      CheckedTable.of("graph_node", "job", "job, root, depth, version");
  public static final CheckedTable GRAPH_MARK =
      CheckedTable.of("graph_mark", "job, kind", "job, kind, at");
  public static final CheckedTable DEPENDENT_RUN =
      CheckedTable.of(
          "dependent_run",
          "job, due",
          "job, due, state, graph, depth, version, skipped_at, ended, completed, failed");
  public static final CheckedTable OUTCOME_SIGNAL =
      CheckedTable.of(
              "outcome_signal",
              "graph, due, job",
              "graph, due, job, idx, reached, outcome, result, origin, abandoned")
          .longText("result", INLINE_BYTES);
  public static final CheckedTable EXECUTION_INPUT =
      CheckedTable.of("execution_input", "job, due, name", "job, due, name, outcome, content")
          .longText("content", INLINE_BYTES);
  public static final CheckedTable QUEUE =
      CheckedTable.of(
              "queue",
              "name",
              "name, starts, period_ms, concurrency, key_concurrency, paused, reason, signing_secret,"
                  + " on_failure, on_success, oauth2, burst, fair, strict_priority, key_starts,"
                  + " key_period_ms, key_burst, keep_completed_ms, releases_keys, key_overrides")
          .longText("reason", INLINE_BYTES)
          .longText("on_failure", INLINE_BYTES)
          .longText("on_success", INLINE_BYTES)
          .longText("oauth2", INLINE_BYTES)
          .longBlob("key_overrides", INLINE_BYTES);
  public static final CheckedTable QUEUE_STATE =
      CheckedTable.of(
          "queue_state",
          "queue",
          "queue, last_turn, limited_keys, stage, level, rank, job, due, resumed_key");
  public static final CheckedTable KEY_LIMIT =
      CheckedTable.of(
          "key_limit", "queue, key", "queue, key, rate, next_start, held_until, check_at");
  public static final CheckedTable QUOTA_WAIT =
      CheckedTable.of("quota_wait", "namespace, number", "namespace, number, queue, offered_at");
  public static final CheckedTable QUEUE_HOLD =
      CheckedTable.of("queue_hold", "queue", "queue, until");
  public static final CheckedTable CALENDAR =
      CheckedTable.of(
          "calendar", "name", "name, exclusions, description, revision, created_at, updated_at");
  public static final CheckedTable JOB_CALENDAR =
      CheckedTable.of("job_calendar", "calendar, job", "calendar, job");
  public static final CheckedTable NAMESPACE =
      CheckedTable.of(
          "namespace",
          "name",
          "name, max_jobs, create_starts, create_period_ms, call_starts, call_period_ms,"
              + " concurrency, max_bytes, deleting, created_at, updated_at, number, next_job,"
              + " next_create, on_failure, on_success");
  public static final CheckedTable SECRET =
      CheckedTable.of("secret", "name", "name, body").longBlob("body", INLINE_BYTES);
  public static final CheckedTable API_KEY =
      CheckedTable.of("api_key", "id", "id, body")
          .searchedBy("namespace")
          .longBlob("body", INLINE_BYTES);
  public static final CheckedTable NOTIFICATION =
      CheckedTable.of(
          "notice",
          "url, alarm, idx, job, due",
          "url, alarm, idx, job, due, kind, outcome, failures, at");
  public static final CheckedTable NOTIFICATION_DEFAULT =
      CheckedTable.of("notice_default", "one", "one, on_failure, on_success");
  public static final CheckedTable INCIDENT =
      CheckedTable.of(
          "incident", "id, recipient", "id, recipient, queued, number, carrier, over_in, body");
  public static final CheckedTable BACKLOG_REPORT =
      CheckedTable.of("backlog_report", "queue, limit_ms", "queue, limit_ms, until");
  public static final CheckedTable IDEMPOTENCY_KEY =
      CheckedTable.of("idempotency_key", "key", "key, job, due, fingerprint, used_at");
  public static final CheckedTable UNIQUE_KEY =
      CheckedTable.of("unique_key", "job", "job, key, window_end");
  public static final CheckedTable DELIVERY_STATE =
      CheckedTable.of("delivery_state", "one", "one, paused, since, reason, term, started_until");
  public static final CheckedTable WRITE_BUDGET =
      CheckedTable.of(
          "write_budget",
          "one",
          "one, stage, start_bytes, step_bytes, resume_bytes, held_since, held_until");

  /// Existing rows of the history tables get no checksums during an upgrade. Computing them would
  /// take long, because these rows make up most of a large store, and the rows eventually expire
  /// anyway.
  public static final CheckedTable HISTORY =
      CheckedTable.of("ledger", "job, due", "job, due, outcome, recorded_at, reason, origin")
          .searchedBy(
              "number, node, fence, lateness_ms, started_before_ms, ended_before_ms, http_status,"
                  + " excerpt, error_type, error_message, waited_ms, retry_after_ms")
          .longText("reason", INLINE_BYTES)
          .longText("excerpt", INLINE_BYTES)
          .longText("error_message", INLINE_BYTES)
          .withoutBackfill();

  public static final CheckedTable ATTEMPT =
      CheckedTable.of(
              "attempt",
              "job, due, number",
              "job, due, number, node, fence, lateness_ms, started_at, ended_at, http_status,"
                  + " excerpt, error_type, error_message, waited_ms, retry_after_ms")
          .longText("excerpt", INLINE_BYTES)
          .longText("error_message", INLINE_BYTES)
          .withoutBackfill();

  public static final CheckedTable ROLLUP =
      CheckedTable.of("rollup", "namespace, span_ms, start", "namespace, span_ms, start, body")
          .withoutBackfill();

  public static final CheckedTable HANDLER_ROLLUP =
      CheckedTable.of(
              "handler_rollup",
              "namespace, span_ms, start, queue, handler",
              "namespace, span_ms, start, queue, handler, body")
          .withoutBackfill();

  public static final CheckedTable PAST_SPEC =
      CheckedTable.of(
              "past_spec", "job, until_index", "job, until_index, replaced_at, known_from, body")
          .longBlob("body", INLINE_BYTES)
          .withoutBackfill();

  public static final List<CheckedTable> ALL =
      List.of(
          META,
          JOB,
          SPEC,
          JOB_LABEL,
          SLOT_ENTRY,
          SLOT_GRANT,
          CALL_CLAIM,
          LEASE_KEY,
          LEASE_RATE,
          WAIT_DEADLINE,
          DEPENDENCY,
          GRAPH_NODE,
          GRAPH_MARK,
          DEPENDENT_RUN,
          OUTCOME_SIGNAL,
          EXECUTION_INPUT,
          QUEUE,
          QUEUE_HOLD,
          QUEUE_STATE,
          KEY_LIMIT,
          QUOTA_WAIT,
          CALENDAR,
          JOB_CALENDAR,
          NAMESPACE,
          SECRET,
          API_KEY,
          NOTIFICATION,
          NOTIFICATION_DEFAULT,
          INCIDENT,
          BACKLOG_REPORT,
          IDEMPOTENCY_KEY,
          UNIQUE_KEY,
          DELIVERY_STATE,
          WRITE_BUDGET,
          ROLLUP,
          HANDLER_ROLLUP,
          PAST_SPEC,
          HISTORY,
          ATTEMPT);

  /// The tables that schema 32 has replaced.
  public static final CheckedTable OLD_TICKET =
      CheckedTable.of(
          "turn",
          "job, due",
          "job, due, queue, key, priority, since, asked, stage, tried, rank, handler, deadline");

  public static final CheckedTable OLD_LEASE =
      CheckedTable.of("lease", "job, due", "job, due, body")
          .searchedBy("queue, request_id, of_worker, expires_at");

  public static final CheckedTable OLD_SPEC =
      CheckedTable.of("spec", "number", "number, trace, body")
          .searchedBy("fingerprint, zone, queue, name, url");

  /// The tables of schema 31 whose rows haven't been moved yet.
  static final CheckedTable UNMOVED_SPEC = OLD_SPEC.renamed("old_spec");

  static final CheckedTable UNMOVED_ATTEMPT = ATTEMPT.renamed("old_attempt");

  private CheckedTables() {}

  /// Returns the tables with the checksums that the database's own schema has.
  public static List<CheckedTable> storedIn(Session session) {
    if (Schema.version(session) == Schema.CURRENT) {
      return ALL;
    }
    CheckedTable spec = Schema.hasOldRows(session) ? OLD_SPEC : SPEC;
    return Stream.concat(
            ALL.stream(), Stream.of(OLD_TICKET, OLD_LEASE, UNMOVED_SPEC, UNMOVED_ATTEMPT))
        .map(table -> table.equals(SPEC) ? spec : table)
        .flatMap(table -> table.asStoredIn(session).stream())
        .toList();
  }
}
