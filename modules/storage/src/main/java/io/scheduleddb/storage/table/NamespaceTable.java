package io.scheduleddb.storage.table;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.job.Queue.Rate;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.namespace.Namespace;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.namespace.Usage;
import io.scheduleddb.api.store.NamespaceStore;
import io.scheduleddb.api.store.NamespaceStore.Content.Kind;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Namespaces. The writer caches them, because every new job looks up its namespace. The counters
/// that job creation advances are stored once, at the end of the transaction.
public final class NamespaceTable implements NamespaceStore.Writer {
  private static final String BY_NAME = CheckedTables.NAMESPACE.select() + "WHERE name = ?";
  private static final String PAGE =
      CheckedTables.NAMESPACE.select() + "WHERE name > ? ORDER BY name LIMIT ?";
  private static final String DELETING =
      CheckedTables.NAMESPACE.select() + "WHERE deleting = 1 ORDER BY name LIMIT 1";
  private static final String WITH_BYTE_QUOTA =
      CheckedTables.NAMESPACE.select() + "WHERE max_bytes > 0 ORDER BY name";
  private static final String FIRST_OUTCOME =
      "SELECT job, due, recorded_at FROM ledger WHERE job BETWEEN ? AND ? ORDER BY job, due LIMIT 1";
  private static final String LAST_JOB_WITH_OUTCOME =
      "SELECT job FROM ledger WHERE job BETWEEN ? AND ? ORDER BY job DESC LIMIT 1";
  private static final String COUNT = "SELECT count(*) FROM namespace";
  private static final String PUT = "INSERT OR REPLACE " + CheckedTables.NAMESPACE.into();
  private static final String REMOVE = "DELETE FROM namespace WHERE name = ?";
  private static final String JOBS =
      "SELECT number FROM job WHERE number BETWEEN ? AND ? ORDER BY number LIMIT ?";

  private final Session session;
  private final MetaTable meta;
  private final StatusCountTable counts;
  private final UsageTable usage;
  private final HistoryRows history;

  /// The cached rows. A null value means that the namespace has no row. That result is cached too,
  /// because most jobs use the default namespace, which may have no row.
  private final Map<NamespaceName, @Nullable Line> known = new HashMap<>();

  private final Set<NamespaceName> counted = new HashSet<>();

  /// A row as of the current transaction.
  private record Line(Namespace namespace, long number, long nextJob, long nextCreate) {}

  public NamespaceTable(
      Session session,
      MetaTable meta,
      StatusCountTable counts,
      UsageTable usage,
      HistoryRows history) {
    this.session = session;
    this.meta = meta;
    this.counts = counts;
    this.usage = usage;
    this.history = history;
  }

  /// Implements [NamespaceStore.Reader#namespace].
  public static @Nullable Namespace namespace(Session session, NamespaceName name) {
    Line line = session.sql(BY_NAME).text(name.value()).first(NamespaceTable::read);
    return line == null ? null : line.namespace;
  }

  /// Implements [NamespaceStore.Reader#namespaces].
  public static List<Namespace> namespaces(Session session, String after, int limit) {
    return session.sql(PAGE).text(after).number(limit).all(row -> read(row).namespace);
  }

  /// Returns the number of a namespace, or -1 if it doesn't exist.
  public static long number(Session session, NamespaceName name) {
    return Objects.requireNonNullElse(JobNumbers.number(name, session), -1L);
  }

  private @Nullable Line line(NamespaceName name) {
    if (!known.containsKey(name)) {
      known.put(name, session.sql(BY_NAME).text(name.value()).first(NamespaceTable::read));
    }
    return known.get(name);
  }

  @Override
  public @Nullable Namespace namespace(NamespaceName name) {
    Line line = line(name);
    return line == null ? null : line.namespace;
  }

  @Override
  public int count() {
    return Objects.requireNonNull(session.sql(COUNT).first(Row::number)).intValue();
  }

  @Override
  public @Nullable Namespace deleting() {
    Line line = session.sql(DELETING).first(NamespaceTable::read);
    return line == null ? null : line.namespace;
  }

  @Override
  public void put(Namespace namespace) {
    Line before = line(namespace.name());
    Line line =
        before == null
            ? new Line(namespace, number(namespace.name()), 0, 0)
            : new Line(namespace, before.number, before.nextJob, before.nextCreate);
    known.put(namespace.name(), line);
    write(line);
    session.noteSettingsChange();
  }

  private void write(Line line) {
    Namespace namespace = line.namespace;
    Quota quota = namespace.quota();
    SqlStatement put = session.sql(PUT).text(namespace.name().value()).number(quota.maxJobs());
    rate(put, quota.createRate());
    rate(put, quota.callRate());
    put.number(quota.concurrency())
        .number(quota.maxBytes())
        .flag(namespace.deleting())
        .instant(namespace.createdAt())
        .instant(namespace.updatedAt())
        .number(line.number)
        .number(line.nextJob)
        .number(line.nextCreate)
        .text(NotificationTable.text(namespace.notifications().onFailure()))
        .text(NotificationTable.text(namespace.notifications().onSuccess()))
        .checksum(CheckedTables.NAMESPACE)
        .run();
  }

  private long number(NamespaceName name) {
    return name.isDefault() ? 0 : meta.nextNamespace();
  }

  private static void rate(SqlStatement put, @Nullable Rate rate) {
    if (rate == null) {
      put.nothing().nothing();
    } else {
      put.number(rate.starts()).millis(rate.period());
    }
  }

  @Override
  public void remove(NamespaceName name) {
    Invariant.check(jobs(name) == 0, "removal of a namespace with jobs", name);
    known.remove(name);
    counted.remove(name);
    session.sql(REMOVE).text(name.value()).run();
    session.noteSettingsChange();
  }

  /// Allocates the number of a new job in a namespace.
  public long nextNumber(NamespaceName name) {
    if (name.isDefault()) {
      return meta.nextNumber();
    }
    Line line = Objects.requireNonNull(line(name), "a job in no namespace");
    count(new Line(line.namespace, line.number, line.nextJob + 1, line.nextCreate));
    return JobNumbers.of(line.number).first() + line.nextJob;
  }

  private void count(Line line) {
    known.put(line.namespace.name(), line);
    counted.add(line.namespace.name());
  }

  @Override
  public long nextCreate(NamespaceName name) {
    Line line = line(name);
    return line == null ? 0 : line.nextCreate;
  }

  @Override
  public void nextCreate(NamespaceName name, long micros) {
    Line line = Objects.requireNonNull(line(name), "a rate of no namespace");
    count(new Line(line.namespace, line.number, line.nextJob, micros));
  }

  @Override
  public long jobs(NamespaceName name) {
    if (name.isDefault()) {
      return counts.jobs(0);
    }
    Line line = line(name);
    return line == null ? 0 : counts.jobs(line.number);
  }

  @Override
  public List<Long> jobs(NamespaceName name, int limit) {
    JobNumbers numbers = JobNumbers.of(name, session);
    return session
        .sql(JOBS)
        .number(numbers.first())
        .number(numbers.last())
        .number(limit)
        .all(Row::number);
  }

  @Override
  public Usage usage(NamespaceName name) {
    return usage.usage(storedNumber(name));
  }

  @Override
  public long items(NamespaceName name, Usage.Kind kind) {
    return usage.items(storedNumber(name), kind);
  }

  private long storedNumber(NamespaceName name) {
    Line line = line(name);
    return line == null ? number(session, name) : line.number;
  }

  @Override
  public List<NamespaceName> largest(Usage.@Nullable Kind kind, int limit) {
    return usage.largest(kind, limit);
  }

  @Override
  public List<Namespace> withByteQuota() {
    return session.sql(WITH_BYTE_QUOTA).all(row -> read(row).namespace);
  }

  @Override
  public HistoryCommand.@Nullable Recorded firstOutcome(NamespaceName name, long fromJob) {
    JobNumbers numbers = JobNumbers.of(storedNumber(name));
    return session
        .sql(FIRST_OUTCOME)
        .number(Math.max(fromJob, numbers.first()))
        .number(numbers.last())
        .first(row -> new HistoryCommand.Recorded(row.number(), row.instant(), row.instant()));
  }

  @Override
  public long lastJobWithOutcome(NamespaceName name) {
    JobNumbers numbers = JobNumbers.of(storedNumber(name));
    Long job =
        session
            .sql(LAST_JOB_WITH_OUTCOME)
            .number(numbers.first())
            .number(numbers.last())
            .first(Row::number);
    return job == null ? 0 : job;
  }

  @Override
  public int purgeExecution(long job, Instant due, int limit) {
    int attempts = history.attempts(job, due, limit);
    return attempts == limit ? attempts : attempts + history.outcome(job, due);
  }

  @Override
  public List<NamespaceStore.Content> contents(NamespaceName name, int limit) {
    List<NamespaceStore.Content> found = new ArrayList<>();
    addNamed(Kind.QUEUE, "queue", name, limit, found);
    addNamed(Kind.CALENDAR, "calendar", name, limit, found);
    addNamed(Kind.SECRET, "secret", name, limit, found);
    for (ApiKey key : new ApiKeyTable(session).keys(name, "", limit - found.size())) {
      found.add(new NamespaceStore.Content(Kind.API_KEY, key.id()));
    }
    return found;
  }

  private void addNamed(
      Kind kind, String table, NamespaceName name, int limit, List<NamespaceStore.Content> found) {
    // Select the names that start with "<namespace>/". '0' is the character after '/'.
    session
        .sql("SELECT name FROM " + table + " WHERE name >= ? AND name < ? ORDER BY name LIMIT ?")
        .text(name.qualify(""))
        .text(name.value() + '0')
        .number(limit - found.size())
        .all(Row::text)
        .forEach(each -> found.add(new NamespaceStore.Content(kind, each)));
  }

  /// Stores the counters that this transaction changed.
  public void store() {
    for (NamespaceName name : counted) {
      write(Objects.requireNonNull(known.get(name)));
    }
    counted.clear();
  }

  public void forget() {
    known.clear();
    counted.clear();
  }

  private static Line read(Row row) {
    NamespaceName name = new NamespaceName(row.verify(CheckedTables.NAMESPACE).text());
    Quota quota = new Quota(row.number(), readRate(row), readRate(row), row.code(), row.number());
    boolean deleting = row.flag();
    Instant createdAt = row.instant();
    Instant updatedAt = row.instant();
    long number = row.number();
    long nextJob = row.number();
    long nextCreate = row.number();
    Namespace namespace =
        new Namespace(name, quota, deleting, createdAt, updatedAt, NotificationTable.read(row));
    return new Line(namespace, number, nextJob, nextCreate);
  }

  private static @Nullable Rate readRate(Row row) {
    Long starts = row.numberOrNull();
    var period = row.millisOrNull();
    return starts == null || period == null ? null : new Rate(starts.intValue(), period);
  }
}
