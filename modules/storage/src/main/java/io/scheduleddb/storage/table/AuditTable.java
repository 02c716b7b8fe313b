package io.scheduleddb.storage.table;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditMode;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.store.AuditStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The audit log.
public final class AuditTable implements AuditStore.Reader, AuditStore.Writer {
  /// The maximum number of records that one search examines.
  static final int MAX_EXAMINED = 50_000;

  private static final String COLUMNS =
      "number, at, actor, key, address, action, subject, result, count, hash";
  private static final String SELECT = "SELECT " + COLUMNS + " FROM audit ";
  private static final String NEWEST = SELECT + "ORDER BY number DESC LIMIT 1";
  private static final String PAGE =
      SELECT + "WHERE number < ? AND at < ? ORDER BY number DESC LIMIT ?";
  private static final String BY_SUBJECT =
      SELECT
          + "INDEXED BY audit_by_subject"
          + " WHERE number < ? AND at < ? AND subject = ? ORDER BY number DESC LIMIT ?";
  private static final String ADD =
      "INSERT INTO audit (" + COLUMNS + ") VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?)";
  private static final String OLDEST = "SELECT number, at FROM audit ORDER BY number LIMIT ?";
  private static final String REMOVE =
      "DELETE FROM audit WHERE number <= ? AND number < (SELECT max(number) FROM audit)";

  private static final String COUNT =
      "SELECT coalesce((SELECT max(number) FROM audit) - (SELECT min(number) FROM audit) + 1, 0)";
  private static final String SETTINGS =
      "SELECT new_cluster, mode FROM audit_settings WHERE one = 1";
  private static final String PUT_SETTINGS = "REPLACE INTO audit_settings VALUES (1, ?, ?)";
  private static final String OF_SUMMARY =
      " WHERE minute = ? AND actor = ? AND key = ? AND address = ? AND action = ?";
  private static final String COUNT_REQUEST =
      "UPDATE audit_summary SET count = count + 1" + OF_SUMMARY;
  private static final String ADD_SUMMARY = "INSERT INTO audit_summary VALUES (?, ?, ?, ?, ?, 1)";
  private static final String REMOVE_SUMMARY = "DELETE FROM audit_summary" + OF_SUMMARY;
  private static final String ACTIONS =
      "SELECT action FROM audit_summary WHERE minute = ? AND actor = ? AND key = ? AND address = ?";
  private static final String SUMMARIES =
      "SELECT minute, actor, nullif(key, ''), address, action, count FROM audit_summary"
          + " WHERE minute < ? ORDER BY minute, actor, key, address, action LIMIT ?";

  private final Session session;
  private AuditStore.@Nullable Settings settings;

  /// The record that the writer added last; null before its first, and after a rollback.
  private @Nullable AuditRecord added;

  public AuditTable(Session session) {
    this.session = session;
  }

  @Override
  public AuditStore.Found records(AuditFilter filter, long before, int limit) {
    Search search = new Search(filter, limit);
    String subject = filter.subject();
    SqlStatement query =
        session
            .sql(subject == null ? PAGE : BY_SUBJECT)
            .number(before)
            .instant(filter.to() == null ? Instant.ofEpochMilli(Long.MAX_VALUE) : filter.to());
    (subject == null ? query : query.text(subject)).number(MAX_EXAMINED).each(search::examine);
    return new AuditStore.Found(search.found, search.next());
  }

  private static final class Search {
    private final AuditFilter filter;
    private final int limit;
    private final List<AuditRecord> found = new ArrayList<>();
    private int seen;
    private long last;
    private boolean over;

    Search(AuditFilter filter, int limit) {
      this.filter = filter;
      this.limit = limit;
    }

    /// Examines a row and returns whether to continue. Timestamps in the audit log never decrease.
    boolean examine(Row row) {
      AuditRecord line = read(row);
      over = filter.from() != null && line.at().isBefore(filter.from());
      if (over || found.size() == limit) {
        return false;
      }
      seen++;
      last = line.number();
      if (filter.shows(line)) {
        found.add(line);
      }
      return true;
    }

    long next() {
      return !over && (found.size() == limit || seen == MAX_EXAMINED) ? last : 0;
    }
  }

  private static AuditRecord read(Row row) {
    long number = row.number();
    Instant at = row.instant();
    AuditedRequest request =
        new AuditedRequest(row.text(), row.textOrNull(), row.text(), row.text());
    AuditEntry entry =
        new AuditEntry(
            request, row.textOrNull(), EnumCodes.AUDIT_RESULT.word(row.code()), row.code());
    return new AuditRecord(number, at, entry, HexFormat.of().formatHex(row.bytes()));
  }

  @Override
  public void add(Instant at, AuditEntry entry) {
    @Nullable AuditRecord newest =
        added != null ? added : session.sql(NEWEST).first(AuditTable::read);
    AuditRecord line = AuditRecord.after(newest, at, entry);
    AuditedRequest request = entry.request();
    session
        .sql(ADD)
        .number(line.number())
        .instant(at)
        .text(request.actor())
        .text(request.key())
        .text(request.address())
        .text(request.action())
        .text(entry.subject())
        .number(EnumCodes.AUDIT_RESULT.of(entry.result()))
        .number(entry.count())
        .bytes(HexFormat.of().parseHex(line.hash()))
        .run();
    added = line;
  }

  /// Called after a rollback.
  public void forget() {
    added = null;
    settings = null;
  }

  @Override
  public int purge(Instant before, int limit) {
    List<Long> old = new ArrayList<>();
    session
        .sql(OLDEST)
        .number(limit)
        .each(row -> {
          long number = row.number();
          boolean isOld = row.instant().isBefore(before);
          return isOld && old.add(number);
        });
    return old.isEmpty() ? 0 : session.sql(REMOVE).number(old.getLast()).run();
  }

  @Override
  public long count() {
    return Objects.requireNonNull(session.sql(COUNT).first(Row::number));
  }

  @Override
  public AuditStore.Settings settings() {
    if (settings == null) {
      settings =
          Objects.requireNonNullElse(
              session
                  .sql(SETTINGS)
                  .first(row ->
                      new AuditStore.Settings(
                          AuditStore.FirstRelease.values()[row.code()],
                          AuditMode.valueOf(row.text()))),
              AuditStore.Settings.UPGRADED);
    }
    return settings;
  }

  @Override
  public void put(AuditStore.Settings changed) {
    session
        .sql(PUT_SETTINGS)
        .number(changed.firstRelease().ordinal())
        .text(changed.mode().name())
        .run();
    settings = changed;
  }

  @Override
  public boolean countRequest(Instant minute, AuditedRequest request) {
    return !changeSummary(COUNT_REQUEST, minute, request)
        && changeSummary(ADD_SUMMARY, minute, request);
  }

  @Override
  public List<String> pendingActions(Instant minute, AuditedRequest request) {
    return ofCaller(ACTIONS, minute, request).all(Row::text);
  }

  @Override
  public List<AuditStore.Pending> takePending(Instant minute, int limit) {
    List<AuditStore.Pending> ended =
        session
            .sql(SUMMARIES)
            .instant(minute)
            .number(limit)
            .all(row ->
                new AuditStore.Pending(
                    row.instant(),
                    new AuditedRequest(row.text(), row.textOrNull(), row.text(), row.text()),
                    row.code()));
    ended.forEach(each -> changeSummary(REMOVE_SUMMARY, each.minute(), each.request()));
    return ended;
  }

  private boolean changeSummary(String change, Instant minute, AuditedRequest request) {
    return ofCaller(change, minute, request).text(request.action()).run() > 0;
  }

  private SqlStatement ofCaller(String sql, Instant minute, AuditedRequest request) {
    return session
        .sql(sql)
        .instant(minute)
        .text(request.actor())
        .text(Objects.requireNonNullElse(request.key(), ""))
        .text(request.address());
  }
}
