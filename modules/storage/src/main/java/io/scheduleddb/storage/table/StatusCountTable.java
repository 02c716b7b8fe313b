package io.scheduleddb.storage.table;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.storage.sqlite.Session;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// The number of jobs with each status, per namespace. Changes are summed in memory and stored once
/// at the end of the transaction. The committed counts are cached too, because every job creation
/// reads them.
public final class StatusCountTable {
  private static final String ADD =
      """
      INSERT INTO status_count (namespace, status, jobs) VALUES (?, ?, ?)
      ON CONFLICT DO UPDATE SET jobs = jobs + excluded.jobs\
      """;
  private static final String ALL = "SELECT namespace, status, jobs FROM status_count";

  private static final String TOTALS = "SELECT status, sum(jobs) FROM status_count GROUP BY status";

  private final Session session;
  private final Map<Long, Counts> changes = new HashMap<>();

  /// The committed counts. A commit replaces only those of the namespaces that it changed.
  private final Map<Long, Counts> byNamespace = new ConcurrentHashMap<>();

  private volatile Counts all;

  /// The number of jobs with each status.
  private static final class Counts {
    private final EnumMap<JobStatus, Long> jobs = new EnumMap<>(JobStatus.class);

    private Counts() {
      for (JobStatus status : JobStatus.values()) {
        jobs.put(status, 0L);
      }
    }

    private Counts plus(Counts other) {
      Counts sum = new Counts();
      jobs.forEach((status, count) -> sum.jobs.put(status, count + other.of(status)));
      return sum;
    }

    private long of(JobStatus status) {
      return jobs.getOrDefault(status, 0L);
    }

    private long total() {
      return jobs.values().stream().mapToLong(Long::longValue).sum();
    }
  }

  /// Loads the stored counts. The session must be entered.
  public StatusCountTable(Session session) {
    this.session = session;
    session
        .sql(ALL)
        .each(row -> {
          Counts counts = byNamespace.computeIfAbsent(row.number(), _ -> new Counts());
          return counts.jobs.put(EnumCodes.STATUS.word(row.code()), row.number()) != null;
        });
    all = sum(new Counts(), byNamespace);
  }

  /// Returns the number of jobs with each status. Also works with earlier schemas.
  public static Map<JobStatus, Long> totals(Session session) {
    Counts counts = new Counts();
    session
        .sql(TOTALS)
        .each(row -> counts.jobs.put(EnumCodes.STATUS.word(row.code()), row.number()) != null);
    return counts.jobs;
  }

  private static Counts sum(Counts first, Map<Long, Counts> others) {
    return others.values().stream().reduce(first, Counts::plus);
  }

  /// Changes the count of a job's status, unless the job is a marker.
  public void add(Job job, long jobs) {
    if (job.isDeclarationMarker()) {
      return;
    }
    changes
        .computeIfAbsent(JobNumbers.namespace(job.number()), _ -> new Counts())
        .jobs
        .merge(job.status(), jobs, Long::sum);
  }

  /// Stores the changes since the last call to [#committed] or [#forget].
  public void store() {
    changes.forEach((namespace, counts) ->
        counts.jobs.forEach((status, jobs) -> {
          if (jobs != 0) {
            session
                .sql(ADD)
                .number(namespace)
                .number(EnumCodes.STATUS.of(status))
                .number(jobs)
                .run();
          }
        }));
  }

  /// Marks the stored changes as committed.
  public void committed() {
    if (!changes.isEmpty()) {
      changes.forEach((namespace, counts) -> byNamespace.merge(namespace, counts, Counts::plus));
      all = sum(all, changes);
      forget();
    }
  }

  public void forget() {
    changes.clear();
  }

  /// Returns the number of jobs in a namespace, including the current transaction's changes.
  long jobs(long namespace) {
    Counts stored = byNamespace.get(namespace);
    Counts added = changes.get(namespace);
    return (stored == null ? 0 : stored.total()) + (added == null ? 0 : added.total());
  }

  /// Returns the committed count of every status. Thread-safe.
  public Map<JobStatus, Long> all() {
    return Collections.unmodifiableMap(all.jobs);
  }

  /// Returns the committed counts of the namespace with this number.
  public Map<JobStatus, Long> of(long namespace) {
    Counts counts = byNamespace.getOrDefault(namespace, new Counts());
    return Collections.unmodifiableMap(counts.jobs);
  }
}
