package io.scheduleddb.storage.search;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.job.ContentFilter;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.storage.sqlite.LongColumn;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import io.scheduleddb.storage.table.EnumCodes;
import io.scheduleddb.storage.table.JobNumbers;
import io.scheduleddb.storage.table.JobTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Finds the jobs that match a filter, using a leapfrog join.
///
/// Each condition is an index that yields job numbers in order. The conditions take turns, and each
/// one moves the current candidate forward to the first job number that it matches. Jobs that one
/// condition rules out are thus never examined by the others. A single selective condition
/// therefore makes the whole search fast. The worst case is conditions that each match many jobs
/// but rarely match together.
///
/// A search runs in bounded steps, each in its own transaction, so that it never holds a reader for
/// long.
public final class JobSearch {
  /// The limit per step, both for the number of index lookups and for the number of jobs that are
  /// searched for text. A step takes about 10 ms.
  static final int STEP = 2_000;

  private static final long NONE = Long.MAX_VALUE;
  private static final Query STEP_END =
      Query.of("SELECT number FROM job WHERE number >= ? ORDER BY number LIMIT 1 OFFSET " + STEP);

  private static final String COUNT =
      "SELECT count(*) FROM (SELECT 1 FROM job WHERE number BETWEEN ? AND ? LIMIT ?)";

  private static final Query NEXT =
      Query.of("SELECT number FROM job WHERE number >= ? ORDER BY number LIMIT 1");
  private static final Query BY_STATE =
      Query.of(
          """
          SELECT number FROM job INDEXED BY job_by_state
          WHERE status = ? AND recurring = ? AND number >= ? ORDER BY number LIMIT 1\
          """);
  private static final Query BY_LAST_OUTCOME =
      Query.of(
          """
          SELECT number FROM job INDEXED BY job_by_last_outcome
          WHERE last_outcome = ? AND recurring = 1 AND number >= ? ORDER BY number LIMIT 1\
          """);
  private static final Query BY_LABEL =
      Query.of(
          """
          SELECT job FROM job_label
          WHERE key = ? AND value = ? AND job >= ? ORDER BY job LIMIT 1\
          """);

  private static final Query BY_QUEUE =
      Query.of(
          """
          SELECT number FROM spec INDEXED BY spec_by_queue
          WHERE queue = ? AND number >= ? ORDER BY number LIMIT 1\
          """);

  private static final Query BY_PREDECESSOR =
      Query.of(
          """
          SELECT job FROM dependency INDEXED BY dependency_by_predecessor
          WHERE predecessor = (SELECT number FROM job WHERE id = ?) AND job >= ? ORDER BY job LIMIT 1\
          """);

  private static final Query RETRYING =
      Query.of(
          """
          SELECT job FROM slot_entry INDEXED BY slot_entry_retry
          WHERE attempt > tried + 1 AND lease_kind IS NOT 4 AND job >= ? ORDER BY job LIMIT 1\
          """);

  /// Finds the next job that isn't retrying. The scan has to skip only the jobs that are retrying,
  /// so it is usually short.
  private static final Query NOT_RETRYING =
      Query.of(
          """
          SELECT number FROM job
          WHERE number >= ? AND NOT EXISTS (SELECT 1 FROM slot_entry e INDEXED BY slot_entry_retry
            WHERE e.job = number AND attempt > tried + 1 AND lease_kind IS NOT 4) ORDER BY number LIMIT 1\
          """);

  private static final Query UNHEALTHY =
      Query.of(
          "SELECT number " + HealthSearch.UNHEALTHY + " AND number >= ? ORDER BY number LIMIT 1");

  /// Finds the next healthy job with a status. The scan has to skip only unhealthy jobs.
  private static final Query HEALTHY =
      Query.of(
          """
          SELECT number FROM job INDEXED BY job_by_state
          WHERE status = ? AND recurring = 1 AND failures = 0 AND stall IS NULL
            AND number >= ? ORDER BY number LIMIT 1\
          """);

  /// Finds the next job whose ID, name or URL contains a text. No index applies, so the jobs are
  /// scanned. The namespace prefix of an ID isn't searched. Neither is the URL of a notification,
  /// because that URL is a credential.
  private static final Query BY_TEXT =
      Query.of(
          """
          SELECT number FROM job CROSS JOIN spec USING (number)
          WHERE (substr(id, instr(id, '/') + 1) LIKE ?1 ESCAPE '\\'
              OR name LIKE ?1 ESCAPE '\\'
              OR (%s LIKE ?1 ESCAPE '\\'
                AND substr(id, instr(id, '/') + 1) <> 'notice-overflow'
                AND substr(id, instr(id, '/') + 1) NOT GLOB
                  'notice-[0-9]*-[0-9]*-*[0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9][0-9]*'))
            AND ?2 >= number AND number >= ?3 ORDER BY number LIMIT 1\
          """
              .formatted(LongColumn.text("url")));

  /// Two variants of a query, for ascending and for descending order.
  private record Query(String up, String down) {
    static Query of(String up) {
      return new Query(up, up.replace(">=", "<=").replace(" LIMIT 1", " DESC LIMIT 1"));
    }
  }

  private final Session session;
  private final JobTable jobs;

  /// Whether the newest job comes first. If so, the search works with negated job numbers.
  private boolean down;

  private JobNumbers numbers = JobNumbers.ALL;
  private int lookups;

  /// The last job that this step searches for text; null until it is needed.
  private @Nullable Long textEnd;

  private boolean textExhausted;

  public JobSearch(Session session, JobTable jobs) {
    this.session = session;
    this.jobs = jobs;
  }

  /// The results of a search so far, and where its next step starts.
  public static final class Progress {
    private final int limit;
    private final boolean countOnly;
    private final List<Job> found = new ArrayList<>();
    private final List<Long> left = new ArrayList<>();
    private long after;
    private long roomBytes;
    private int count;

    private Progress(long after, int limit, long maxBytes, boolean countOnly) {
      this.after = after;
      this.limit = limit;
      this.roomBytes = maxBytes;
      this.countOnly = countOnly;
    }

    /// Returns the initial state of a search for [io.scheduleddb.api.store.JobStore.Reader#jobs].
    public static Progress ofPage(long after, int limit, long maxBytes) {
      return new Progress(after, limit, maxBytes, false);
    }

    /// Returns the initial state of a search for [io.scheduleddb.api.store.JobStore.Reader#count].
    public static Progress ofCount(int most) {
      return new Progress(0, most, 0, true);
    }

    public PartialPage<Job, Long> jobs() {
      return new PartialPage<>(found, left);
    }

    /// Returns the job number after which the next step starts.
    public long after() {
      return after;
    }

    public int count() {
      return count;
    }
  }

  /// Continues a search for at most [#STEP] index lookups and [#STEP] rows of text; returns whether
  /// it is complete. Call it once per instance.
  public boolean step(JobFilter filter, Progress progress) {
    List<Condition> conditions = conditions(filter);
    down = filter.newestFirst();
    if (conditions.isEmpty()) {
      unfiltered(progress);
      return true;
    }
    long start = numbers.start(progress.after, down);
    long candidate = (down ? -start : start) + 1;
    ContentScan content =
        filter.content().equals(ContentFilter.ANY)
            ? null
            : new ContentScan(session, filter, numbers);
    int agreed = 0;
    boolean advanced = false;
    for (int i = 0; progress.count < progress.limit; i++) {
      long first = conditions.get(i % conditions.size()).firstFrom(candidate);
      if (first == NONE) {
        return true;
      }
      advanced |= first != candidate;
      agreed = first == candidate ? agreed + 1 : 1;
      candidate = first;
      if (agreed == conditions.size() && !textExhausted) {
        long next = content == null ? candidate : content.skipFrom(candidate);
        if (next == candidate) {
          add(Math.abs(next++), progress);
        }
        candidate = next;
        agreed = 0;
        advanced = true;
      }
      int work = lookups + (content == null ? 0 : content.lookups());
      if (textExhausted || (advanced && work >= STEP)) {
        progress.after = Math.abs(candidate - 1);
        return progress.count == progress.limit;
      }
    }
    return true;
  }

  private void add(long number, Progress progress) {
    progress.count++;
    Job job = progress.roomBytes > 0 ? jobs.job(number) : null;
    if (job != null) {
      progress.found.add(job);
      progress.roomBytes -= job.spec().length();
    } else if (!progress.countOnly) {
      progress.left.add(number);
    }
  }

  private void unfiltered(Progress progress) {
    if (progress.countOnly) {
      SqlStatement count = session.sql(COUNT).number(numbers.first()).number(numbers.last());
      progress.count = Objects.requireNonNull(count.number(progress.limit).first(Row::code));
    } else {
      PartialPage<Job, Long> page =
          jobs.page(numbers, progress.after, progress.limit, progress.roomBytes, down);
      progress.found.addAll(page.items());
      progress.left.addAll(page.left());
    }
  }

  /// Searches the next [#STEP] jobs for the text. If none of them contains it, the current step
  /// ends and the next one continues after those jobs.
  private long text(String pattern, long from) {
    if (textEnd == null) {
      textEnd = first(STEP_END, from, UnaryOperator.identity());
    }
    boolean bounded = textEnd != NONE;
    long lowest = bounded && down ? -textEnd : numbers.first();
    long highest = bounded && !down ? textEnd : numbers.last();
    long match = first(BY_TEXT, from, query -> query.text(pattern).number(down ? lowest : highest));
    textExhausted = match == NONE && bounded;
    return textExhausted ? Math.max(from, textEnd + 1) : match;
  }

  private List<Condition> conditions(JobFilter filter) {
    numbers = JobNumbers.of(filter.namespace(), session);
    List<Condition> conditions = new ArrayList<>();
    if (!filter.statuses().isEmpty() || filter.recurring() != null) {
      conditions.add(states(filter));
    }
    filter.labels().forEach((key, value) -> conditions.add(from -> label(key, value, from)));
    if (!filter.queues().isEmpty()) {
      conditions.add(
          any(
              filter.queues().stream()
                  .map(queue -> (Condition) from -> queue(queue, from))
                  .toList()));
    }
    if (!filter.lastOutcomes().isEmpty()) {
      conditions.add(lastOutcomes(filter.lastOutcomes()));
    }
    if (filter.healthy() != null) {
      conditions.add(
          filter.healthy() ? healthy() : from -> first(UNHEALTHY, from, UnaryOperator.identity()));
    }
    if (filter.retrying() != null) {
      Query query = filter.retrying() ? RETRYING : NOT_RETRYING;
      conditions.add(from -> first(query, from, UnaryOperator.identity()));
    }
    JobId after = filter.after();
    if (after != null) {
      conditions.add(from -> first(BY_PREDECESSOR, from, query -> query.text(after.value())));
    }
    String text = filter.text();
    if (!filter.content().equals(ContentFilter.ANY)) {
      // The content scan checks the text too, and only needs candidates.
      if (conditions.isEmpty()) {
        conditions.add(from -> first(NEXT, from, UnaryOperator.identity()));
      }
    } else if (text != null) {
      String pattern = "%" + text.replaceAll("([\\\\%_])", "\\\\$1") + "%";
      conditions.add(from -> text(pattern, from));
    }
    return conditions;
  }

  private Condition states(JobFilter filter) {
    Set<JobStatus> statuses =
        filter.statuses().isEmpty() ? Set.of(JobStatus.values()) : filter.statuses();
    List<Condition> ranges = new ArrayList<>();
    for (JobStatus status : statuses) {
      for (boolean recurring : new boolean[] {false, true}) {
        if (filter.recurring() == null || filter.recurring() == recurring) {
          ranges.add(from -> state(status, recurring, from));
        }
      }
    }
    return any(ranges);
  }

  /// A one-time job's last outcome follows from its status; see [Job#lastOutcome].
  private Condition lastOutcomes(Set<Outcome> outcomes) {
    List<Condition> ranges = new ArrayList<>();
    for (Outcome outcome : outcomes) {
      ranges.add(from ->
          first(BY_LAST_OUTCOME, from, query -> query.number(EnumCodes.OUTCOME.of(outcome))));
    }
    for (JobStatus status : JobStatus.values()) {
      if (status.outcome() != null && outcomes.contains(status.outcome())) {
        ranges.add(from -> state(status, false, from));
      }
    }
    return any(ranges);
  }

  private Condition healthy() {
    List<Condition> ranges = new ArrayList<>();
    for (JobStatus status : JobStatus.values()) {
      if (!status.isFinal()) {
        ranges.add(
            from -> first(HEALTHY, from, query -> query.number(EnumCodes.STATUS.of(status))));
      }
    }
    return any(ranges);
  }

  private static Condition any(List<Condition> ranges) {
    List<Condition> all = ranges.stream().<Condition>map(Remembered::new).toList();
    return from -> all.stream().mapToLong(range -> range.firstFrom(from)).min().orElse(NONE);
  }

  private long queue(String queue, long from) {
    return first(BY_QUEUE, from, query -> query.text(queue));
  }

  private long state(JobStatus status, boolean recurring, long from) {
    return first(
        BY_STATE, from, query -> query.number(EnumCodes.STATUS.of(status)).flag(recurring));
  }

  private long label(String key, String value, long from) {
    return first(BY_LABEL, from, query -> query.text(key).text(value));
  }

  private long first(Query template, long from, UnaryOperator<SqlStatement> conditions) {
    lookups++;
    SqlStatement query = session.sql(down ? template.down : template.up);
    Long number = conditions.apply(query).number(down ? -from : from).first(Row::number);
    return number == null || !numbers.has(number) ? NONE : down ? -number : number;
  }

  /// The numbers of the jobs that match a condition.
  private interface Condition {
    /// Returns the first number that is at least `from`, or [#NONE].
    long firstFrom(long from);
  }

  /// Caches a condition's last result, and queries again only after the search has moved past that
  /// job number.
  private static final class Remembered implements Condition {
    private final Condition condition;
    private long last = Long.MIN_VALUE;

    Remembered(Condition condition) {
      this.condition = condition;
    }

    @Override
    public long firstFrom(long from) {
      if (last < from) {
        last = condition.firstFrom(from);
      }
      return last;
    }
  }
}
