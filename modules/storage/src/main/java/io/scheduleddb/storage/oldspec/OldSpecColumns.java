package io.scheduleddb.storage.oldspec;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.table.EnumCodes;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Reads a [JobSpec] from `old_spec`, where earlier schemas stored each field in its own column.
final class OldSpecColumns {
  /// The columns, in the order in which they are read.
  static final String NAMES =
      """
      kind, due_once, cron, zone, interval, anchor, start, last, max_occurrences,
      misfire, overlap, delivery, url, method, headers, body, timeout_ms,
      max_attempts, initial_backoff_ms, multiplier, max_backoff_ms, jitter, max_age_ms, retry_on,
      misfire_max_age_ms, spread_ms, labels, description, rrule, rrule_end,
      dialect, dst_gap, dst_overlap, exclude_calendars, exclude,
      queue, priority, concurrency_key, payload\
      """;

  private static final int ONCE = 0;
  private static final int CRON = 1;
  private static final int EVERY = 2;
  private static final int EVERY_PERIOD = 3;
  private static final int RECURRENCE = 4;

  private OldSpecColumns() {}

  static JobSpec read(Row row, JobId id) {
    ScheduleColumns schedule = ScheduleColumns.read(row);
    Bounds bounds = readBounds(row);
    Policies.Misfire misfire = EnumCodes.MISFIRE.word(row.code());
    Policies.Overlap overlap = EnumCodes.OVERLAP.word(row.code());
    Policies.Guarantee delivery = EnumCodes.DELIVERY.word(row.code());
    TargetColumns target = TargetColumns.read(row);
    var retry = OldRetryColumns.read(row);
    Policies policies = new Policies(misfire, overlap, delivery, row.millisOrNull(), 0);
    Duration jitter = row.millisOrNull();
    SortedMap<String, String> labels = new TreeMap<>();
    OldPairsText.read(row.textOrNull(), OldPairsText.LABELS, labels::put);
    String description = row.textOrNull();
    RuleColumns rule = RuleColumns.read(row);
    JobExclusions exclude = exclude(row.textOrNull(), row.textOrNull());
    QueuePlacement placement = OldPlacementColumns.read(row);
    return new JobSpec(
        id,
        schedule.with(rule),
        bounds,
        policies,
        target.with(row.textOrNull()),
        retry,
        new JobMetadata(null, description, labels),
        jitter,
        exclude,
        placement,
        JobNotifications.NONE);
  }

  private static JobExclusions exclude(@Nullable String calendars, @Nullable String own) {
    return calendars == null && own == null
        ? JobExclusions.NOTHING
        : new JobExclusions(
            calendars == null ? List.of() : List.of(calendars.split(" ")),
            own == null ? null : Exclusions.parse(own));
  }

  private static <T> T required(@Nullable T value) {
    return Objects.requireNonNull(value, "NULL in a column that the kind of schedule needs");
  }

  private static Bounds readBounds(Row row) {
    Instant start = row.instantOrNull();
    Instant last = row.instantOrNull();
    long maxOccurrences = row.number();
    return start == null && last == null && maxOccurrences == 0
        ? Bounds.NONE
        : new Bounds(start, last, maxOccurrences);
  }

  /// The schedule columns that later schemas added.
  private record RuleColumns(
      @Nullable String rule, @Nullable LocalDateTime end, Schedule.Dialect dialect, DstRules dst) {

    static RuleColumns read(Row row) {
      String rule = row.textOrNull();
      Instant end = row.instantOrNull();
      return new RuleColumns(
          rule,
          end == null ? null : LocalDateTime.ofInstant(end, ZoneOffset.UTC),
          EnumCodes.DIALECT.word(row.code()),
          new DstRules(EnumCodes.DST_GAP.word(row.code()), EnumCodes.DST_OVERLAP.word(row.code())));
    }
  }

  /// The original schedule columns.
  private record ScheduleColumns(
      int kind,
      @Nullable Instant due,
      @Nullable String cron,
      @Nullable String zone,
      @Nullable String interval,
      @Nullable Instant anchor) {

    static ScheduleColumns read(Row row) {
      return new ScheduleColumns(
          row.code(),
          row.instantOrNull(),
          row.textOrNull(),
          row.textOrNull(),
          row.textOrNull(),
          row.instantOrNull());
    }

    Schedule with(RuleColumns later) {
      return switch (kind) {
        case ONCE -> new Schedule.Once(required(due));
        case CRON -> new Schedule.Cron(required(cron), required(zone), later.dialect, later.dst);
        case EVERY -> new Schedule.Every(Duration.parse(required(interval)), required(anchor));
        case EVERY_PERIOD ->
            new Schedule.EveryPeriod(
                Period.parse(required(interval)), required(anchor), required(zone), later.dst);
        case RECURRENCE ->
            new Schedule.Recurrence(
                required(later.rule), required(anchor), required(zone), later.end);
        default -> throw new IllegalStateException("kind of schedule " + kind);
      };
    }
  }

  /// The columns of a target except for the payload. The payload is read separately, because as the
  /// largest value it is the table's last column.
  private record TargetColumns(
      String url, String method, List<Target.Header> headers, Target.Body body, Duration timeout) {

    static TargetColumns read(Row row) {
      String url = row.text();
      String method = row.text();
      List<Target.Header> headers = new ArrayList<>();
      OldPairsText.read(
          row.textOrNull(),
          OldPairsText.HEADERS,
          (name, value) -> headers.add(new Target.Header(name, value)));
      return new TargetColumns(url, method, headers, EnumCodes.BODY.word(row.code()), row.millis());
    }

    Target with(@Nullable String payload) {
      return url.isEmpty()
          ? new Target.None(payload, timeout, Target.Proof.NONE)
          : new Target.Http(url, method, headers, payload, body, timeout);
    }
  }
}
