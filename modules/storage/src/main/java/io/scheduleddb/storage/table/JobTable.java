package io.scheduleddb.storage.table;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.schema.HealthCodec;
import io.scheduleddb.api.schema.SplitSpec;
import io.scheduleddb.api.store.Front;
import io.scheduleddb.api.store.JobStore.PauseEnd;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/// Stores jobs: their state, specs, labels and calendar references.
public final class JobTable {
  /// The columns of `job JOIN spec` that [#read] expects.
  static final String COLUMNS =
      CheckedTables.JOB.wholeSelectList() + ", " + CheckedTables.SPEC.selectList();

  private static final String SELECT =
      "SELECT " + COLUMNS + " FROM job CROSS JOIN spec USING (number) WHERE ";
  private static final String BY_ID = SELECT + "id = ?";
  private static final String BY_NUMBER = SELECT + "number = ?";
  private static final String PAGE = SELECT + "number > ? AND number <= ? ORDER BY number LIMIT ?";
  private static final String PAGE_DOWN =
      SELECT + "number < ? AND number >= ? ORDER BY number DESC LIMIT ?";
  private static final String NUMBERS =
      "SELECT number FROM job WHERE number > ? AND number <= ? ORDER BY number LIMIT ?";
  private static final String NUMBERS_DOWN =
      "SELECT number FROM job WHERE number < ? AND number >= ? ORDER BY number DESC LIMIT ?";

  private static final String INSERT =
      """
      INSERT INTO job (number, id, status, recurring, next_due, occurrences,
        created_at, updated_at, revision, reason, zone_data, health, stall, overdue_after_ms, checksum)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)\
      """;
  private static final String INSERT_LABEL = "INSERT " + CheckedTables.JOB_LABEL.into();

  /// Updates a job without changing its status. It is separate from [#MOVE], because an update that
  /// sets an indexed column rewrites the index even if the value is unchanged.
  private static final String TOUCH =
      """
      UPDATE job SET next_due = ?, occurrences = ?, updated_at = ?, revision = ?, reason = ?,
        zone_data = coalesce(?, zone_data), health = ?, stall = ?, checksum = ?
      WHERE number = ?\
      """;

  private static final String MOVE =
      """
      UPDATE job SET next_due = ?, occurrences = ?, updated_at = ?, revision = ?, reason = ?,
        zone_data = coalesce(?, zone_data), health = ?, stall = ?, checksum = ?, status = ?
      WHERE number = ?\
      """;

  /// The value of `pause_misfire` for [Pause#followsJob], in addition to the codes of the policies.
  private static final long FOLLOWS_JOB = 3;

  /// Separate from [#TOUCH] and [#MOVE], because pauses rarely change.
  private static final String PAUSE =
      "UPDATE job SET pause_until = ?, pause_misfire = ? WHERE number = ?";

  /// Separate from the other updates, because most executions leave the last outcome and the
  /// failure streak unchanged.
  private static final String STREAK =
      "UPDATE job SET last_outcome = ?, failures = ?, told = ? WHERE number = ?";

  private static final String DECLARE = "UPDATE job SET declaration = ? WHERE number = ?";

  /// The `WHERE` condition must match that of the partial index exactly, or SQLite won't use the
  /// index.
  private static final String PAUSE_ENDS =
      """
      SELECT id, number, pause_until FROM job
      WHERE status = 2 AND pause_until IS NOT NULL AND pause_until <= min(? - 1, ?) AND %s
      ORDER BY pause_until, number LIMIT ?\
      """
          .formatted(FrontQuery.without("number"));

  private static final String DELETE_LABEL =
      "DELETE FROM job_label WHERE key = ? AND value = ? AND job = ?";
  private static final String DELETE = "DELETE FROM job WHERE number = ?";

  private final Session session;
  private final SpecTable specs;
  private final CalendarTable calendars;

  public JobTable(Session session) {
    this.session = session;
    this.specs = new SpecTable(session);
    this.calendars = new CalendarTable(session);
  }

  public @Nullable Job job(JobId id) {
    Job job = session.sql(BY_ID).text(id.value()).first(JobTable::read);
    if (job != null && !job.id().equals(id)) {
      throw session.damaged("the index of job ids maps " + id.value() + " to another job");
    }
    return job;
  }

  public @Nullable Job job(long number) {
    return session.sql(BY_NUMBER).number(number).first(JobTable::read);
  }

  /// Returns the jobs that follow `after` in number order, reading up to `maxBytes` of them.
  ///
  /// @param after the last number of the previous page, or 0 for the first page
  /// @param down whether the order is descending
  public PartialPage<Job, Long> page(
      JobNumbers numbers, long after, int limit, long maxBytes, boolean down) {
    long to = down ? numbers.first() : numbers.last();
    List<Job> found = new ArrayList<>();
    AtomicLong room = new AtomicLong(maxBytes);
    session
        .sql(down ? PAGE_DOWN : PAGE)
        .number(numbers.start(after, down))
        .number(to)
        .number(limit)
        .each(row -> {
          Job job = read(row);
          found.add(job);
          return room.addAndGet(-job.spec().length()) > 0;
        });
    return room.get() > 0 || found.size() == limit
        ? PartialPage.complete(found)
        : new PartialPage<>(
            found, numbers(found.getLast().number(), to, limit - found.size(), down));
  }

  /// Returns the existing jobs with these numbers, reading up to `maxBytes` of them.
  public PartialPage<Job, Long> jobs(List<Long> numbers, long maxBytes) {
    List<Job> found = new ArrayList<>();
    long room = maxBytes;
    int read = 0;
    while (read < numbers.size() && room > 0) {
      Job job = job(numbers.get(read++));
      if (job != null) {
        found.add(job);
        room -= job.spec().length();
      }
    }
    return new PartialPage<>(found, numbers.subList(read, numbers.size()));
  }

  private List<Long> numbers(long after, long to, int limit, boolean down) {
    return session
        .sql(down ? NUMBERS_DOWN : NUMBERS)
        .number(after)
        .number(to)
        .number(limit)
        .all(Row::number);
  }

  public @Nullable String fingerprint(long number) {
    return specs.fingerprint(number);
  }

  /// Stores a job, and returns the length of its encoded spec.
  ///
  /// @param zoneData the time zone data version used to compute the next due time, or null if
  ///   unknown
  public int insert(Job job, @Nullable String fingerprint, @Nullable String zoneData) {
    session
        .sql(INSERT)
        .number(job.number())
        .text(job.id().value())
        .number(EnumCodes.STATUS.of(job.status()))
        .flag(job.spec().schedule().recurring())
        .instant(job.nextDue())
        .number(job.executions())
        .instant(job.createdAt())
        .instant(job.updatedAt())
        .number(job.revision())
        .text(job.reason())
        .text(zoneData)
        .values(health(job), 0, 2)
        .millis(job.spec().notifications().overdueAfter())
        .number(checksum(job, job))
        .run();
    TraceContext trace = job.trace();
    int specBytes =
        specs.insert(
            job.number(), fingerprint, trace == null ? null : trace.traceparent(), job.spec());
    job.spec()
        .labels()
        .forEach((key, value) ->
            label(INSERT_LABEL, job, key, value).checksum(CheckedTables.JOB_LABEL).run());
    calendars.add(job);
    if (job.pause() != null) {
      pause(job);
    }
    if (!job.streak().equals(Streak.NONE)) {
      streak(job);
    }
    if (job.declaration() != DeclarationState.NONE) {
      declare(job);
    }
    return specBytes;
  }

  private void declare(Job job) {
    session
        .sql(DECLARE)
        .values(new @Nullable Object[] {declaration(job)}, 0, 1)
        .number(job.number())
        .run();
  }

  private static @Nullable Long declaration(Job job) {
    return job.declaration() == DeclarationState.NONE
        ? null
        : (long) EnumCodes.DECLARATION.of(job.declaration());
  }

  private void streak(Job job) {
    Outcome last = job.streak().last();
    SqlStatement update = session.sql(STREAK);
    (last == null ? update.nothing() : update.number(EnumCodes.OUTCOME.of(last)))
        .number(job.streak().failures())
        .flag(job.streak().notified())
        .number(job.number())
        .run();
  }

  private void pause(Job job) {
    Pause pause = job.pause();
    Long policy = policyCode(pause);
    SqlStatement update = session.sql(PAUSE).instant(pause == null ? null : pause.until());
    (policy == null ? update.nothing() : update.number(policy)).number(job.number()).run();
  }

  /// Returns the paused jobs that resume automatically, earliest first.
  public List<PauseEnd> pauseEnds(Front front) {
    return FrontQuery.bindUntil(session.sql(PAUSE_ENDS).instant(Pause.OPEN), front)
        .all(row -> new PauseEnd(new JobId(row.text()), row.number(), row.instant()));
  }

  /// @param zoneData the time zone data version used to compute a changed due time, or null if
  ///   unknown
  public void update(Job before, Job after, @Nullable String zoneData) {
    boolean moves = before.status() != after.status();
    SqlStatement update =
        session
            .sql(moves ? MOVE : TOUCH)
            .instant(after.nextDue())
            .number(after.executions())
            .instant(after.updatedAt())
            .number(after.revision())
            .text(after.reason())
            .text(Objects.equals(before.nextDue(), after.nextDue()) ? null : zoneData)
            .values(health(after), 0, 2)
            .number(checksum(before, after));
    if (moves) {
      update.number(EnumCodes.STATUS.of(after.status()));
    }
    int changed = update.number(after.number()).run();
    Invariant.check(changed == 1, "update of a job that isn't stored", after.number());
    if (!Objects.equals(before.pause(), after.pause())) {
      pause(after);
    }
    if (!before.streak().equals(after.streak())) {
      streak(after);
    }
    if (before.declaration() != after.declaration()) {
      declare(after);
    }
  }

  /// Deletes a job, and returns the length of its encoded spec.
  public long delete(Job job) {
    job.spec().labels().forEach((key, value) -> label(DELETE_LABEL, job, key, value).run());
    calendars.remove(job);
    int deleted = session.sql(DELETE).number(job.number()).run();
    Invariant.check(deleted == 1, "delete of a job that isn't stored", job.number());
    return specs.delete(job.number());
  }

  private SqlStatement label(String change, Job job, String key, String value) {
    return session.sql(change).text(key).text(value).number(job.number());
  }

  /// Returns the checksum of a job's row. The immutable columns come from `inserted`, and the
  /// others from `job`. Both were verified when they were read, so an update can't give a damaged
  /// column a valid checksum.
  private static long checksum(Job inserted, Job job) {
    Instant nextDue = job.nextDue();
    Pause pause = job.pause();
    Outcome last = job.streak().last();
    @Nullable Object[] health = health(job);
    Duration overdueAfter = inserted.spec().notifications().overdueAfter();
    @Nullable Object[] values = {
      job.number(),
      (long) EnumCodes.STATUS.of(job.status()),
      nextDue == null ? null : nextDue.toEpochMilli(),
      job.executions(),
      inserted.createdAt().toEpochMilli(),
      job.updatedAt().toEpochMilli(),
      job.revision(),
      job.reason(),
      pause == null ? null : pause.until().toEpochMilli(),
      policyCode(pause),
      last == null ? null : (long) EnumCodes.OUTCOME.of(last),
      (long) job.streak().failures(),
      job.streak().notified() ? 1L : 0L,
      inserted.id().value(),
      inserted.spec().schedule().recurring() ? 1L : 0L,
      health[0],
      health[1],
      overdueAfter == null ? null : overdueAfter.toMillis(),
      declaration(job)
    };
    return CheckedTables.JOB.checksum(values);
  }

  /// Returns the values of the columns `health` and `stall`.
  private static @Nullable Object[] health(Job job) {
    Stall stall = job.healthRecord().stall();
    return new @Nullable Object[] {
      HealthCodec.toBytes(job.healthRecord()), stall == null ? null : stall.reason().name()
    };
  }

  static Job read(Row row) {
    long number = row.verifyWhole(CheckedTables.JOB).number();
    JobStatus status = EnumCodes.STATUS.word(row.code());
    Instant nextDue = row.instantOrNull();
    long executions = row.number();
    Instant createdAt = row.instant();
    Instant updatedAt = row.instant();
    long revision = row.number();
    String reason = row.textOrNull();
    Pause pause = readPause(row);
    Streak streak = readStreak(row);
    String id = row.text();
    HealthRecord health = HealthCodec.fromBytes(row.skip(1).bytesOrNull());
    Long declaration = row.skip(2).numberOrNull();
    String trace = row.verify(CheckedTables.SPEC).skip(1).textOrNull();
    JobSpec spec = SplitSpec.join(id, row.bytes(), row.textOrNull(), row.textOrNull());
    return new Job(
        number,
        spec,
        status,
        nextDue,
        executions,
        createdAt,
        updatedAt,
        revision,
        reason,
        trace == null ? null : TraceContext.parse(trace),
        pause,
        streak,
        health,
        declaration == null
            ? DeclarationState.NONE
            : EnumCodes.DECLARATION.word(declaration.intValue()));
  }

  private static Streak readStreak(Row row) {
    Long last = row.numberOrNull();
    int failures = row.code();
    boolean notified = row.flag();
    return last == null && failures == 0 && !notified
        ? Streak.NONE
        : new Streak(
            last == null ? null : EnumCodes.OUTCOME.word(last.intValue()), failures, notified);
  }

  private static @Nullable Pause readPause(Row row) {
    Instant until = row.instantOrNull();
    if (until == null) {
      row.skip(1);
      return null;
    }
    Long policy = row.numberOrNull();
    if (policy != null && policy == FOLLOWS_JOB) {
      return Pause.followingJob(until);
    }
    return new Pause(until, policy == null ? null : EnumCodes.MISFIRE.word(policy.intValue()));
  }

  private static @Nullable Long policyCode(@Nullable Pause pause) {
    if (pause != null && pause.followsJob()) {
      return FOLLOWS_JOB;
    }
    Misfire misfire = pause == null ? null : pause.misfire();
    return misfire == null ? null : Long.valueOf(EnumCodes.MISFIRE.of(misfire));
  }
}
