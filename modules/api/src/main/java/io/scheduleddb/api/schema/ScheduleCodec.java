package io.scheduleddb.api.schema;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.DstRules.Gap;
import io.scheduleddb.api.schedule.DstRules.Overlap;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schedule.Schedule.Dialect;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.Period;
import java.time.ZoneOffset;
import org.jspecify.annotations.Nullable;

/// Encodes a schedule as exactly one of the fields 2 to 5, 12, 21 and 22 of `JobSpec` in
/// `log.proto`.
final class ScheduleCodec {
  /// The lowest field number of a schedule.
  static final int FIRST = 2;

  /// The field number of recurrence rules, which were added later.
  static final int LATER = 12;

  static final int AFTER = 21;
  private static final int MANUAL = 22;

  private ScheduleCodec() {}

  /// Returns whether a field of `JobSpec` holds the schedule.
  static boolean isSchedule(int field) {
    return (field >= FIRST && field <= 5) || field == LATER || field == AFTER || field == MANUAL;
  }

  /// Writes one of the fields 2 to 5, or nothing for a schedule that has a higher number.
  static void write(ProtoWriter out, Schedule schedule) {
    switch (schedule) {
      case Schedule.Once once -> out.message(2, once, ScheduleCodec::writeOnce);
      case Schedule.Cron cron -> out.message(3, cron, ScheduleCodec::writeCron);
      case Schedule.Every every -> out.message(4, every, ScheduleCodec::writeEvery);
      case Schedule.FixedDelay fixed -> out.message(4, fixed, ScheduleCodec::writeFixedDelay);
      case Schedule.EveryPeriod every -> out.message(5, every, ScheduleCodec::writePeriod);
      case Schedule.Recurrence _, Schedule.After _, Schedule.Manual _ -> {}
    }
  }

  /// Writes field 12 for a recurrence rule. This is a separate step to keep the fields in numerical
  /// order.
  static void writeLater(ProtoWriter out, Schedule schedule) {
    if (schedule instanceof Schedule.Recurrence recurrence) {
      out.message(LATER, recurrence, ScheduleCodec::writeRecurrence);
    }
  }

  /// Writes field 21 or 22, if the schedule is one of those.
  static void writeWithoutInstants(ProtoWriter out, Schedule schedule) {
    if (schedule instanceof Schedule.After after) {
      out.message(AFTER, after, ScheduleCodec::writeAfter);
    } else if (schedule instanceof Schedule.Manual manual) {
      out.message(MANUAL, manual, (_, _) -> {});
    }
  }

  /// Reads the current field as a schedule.
  static Schedule read(ProtoReader in) {
    return switch (in.field()) {
      case 2 -> in.message(ScheduleCodec::readOnce);
      case 3 -> in.message(ScheduleCodec::readCron);
      case 4 -> in.message(ScheduleCodec::readEvery);
      case 5 -> in.message(ScheduleCodec::readPeriod);
      case AFTER -> in.message(ScheduleCodec::readAfter);
      case MANUAL ->
          in.message(message -> {
            var _ = message.fields();
            return new Schedule.Manual();
          });
      default -> in.message(ScheduleCodec::readRecurrence);
    };
  }

  private static void writeOnce(ProtoWriter out, Schedule.Once once) {
    out.time(1, once.due());
    Schedule.Debounce debounce = once.debounce();
    if (debounce != null) {
      out.maybeTime(2, debounce.since());
      out.maybeSpan(3, debounce.maxDelay());
    }
  }

  private static Schedule readOnce(ProtoReader in) {
    Instant due = Instant.EPOCH;
    Instant since = null;
    Duration maxDelay = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> due = in.time();
        case 2 -> since = in.time();
        case 3 -> maxDelay = in.span();
        default -> in.skip();
      }
    }
    return new Schedule.Once(due, since == null ? null : new Schedule.Debounce(since, maxDelay));
  }

  private static void writeAfter(ProtoWriter out, Schedule.After after) {
    after.predecessors().forEach(name -> out.maybeText(1, name));
    out.number(2, ProtoEnums.AFTER_OUTCOME.number(after.outcome()));
    out.span(3, after.delay());
    out.flag(4, after.recurring());
    out.flag(5, after.repeats() == null);
  }

  private static Schedule readAfter(ProtoReader message) {
    ProtoFields in = message.fields();
    return new Schedule.After(
        in.all(1, ProtoReader::text),
        in.constant(2, ProtoEnums.AFTER_OUTCOME),
        in.span(3),
        in.flag(5) ? null : in.flag(4));
  }

  private static void writeCron(ProtoWriter out, Schedule.Cron cron) {
    out.text(1, cron.expression());
    out.text(2, cron.zone());
    out.number(3, ProtoEnums.DIALECT.number(cron.dialect()));
    out.number(4, ProtoEnums.DST_GAP.number(cron.dst().gap()));
    out.number(5, ProtoEnums.DST_OVERLAP.number(cron.dst().overlap()));
  }

  private static Schedule readCron(ProtoReader in) {
    String expression = "";
    String zone = "";
    Dialect dialect = Dialect.UNIX;
    Gap gap = Gap.RUN_AFTER;
    Overlap overlap = Overlap.UNSPECIFIED;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> expression = in.text();
        case 2 -> zone = in.text();
        case 3 -> dialect = ProtoEnums.DIALECT.read(in);
        case 4 -> gap = ProtoEnums.DST_GAP.read(in);
        case 5 -> overlap = ProtoEnums.DST_OVERLAP.read(in);
        default -> in.skip();
      }
    }
    return new Schedule.Cron(expression, zone, dialect, new DstRules(gap, overlap));
  }

  private static void writeEvery(ProtoWriter out, Schedule.Every every) {
    out.span(1, every.interval());
    out.time(2, every.anchor());
  }

  private static void writeFixedDelay(ProtoWriter out, Schedule.FixedDelay fixed) {
    out.span(1, fixed.delay());
    out.flag(3, true);
  }

  private static Schedule readEvery(ProtoReader in) {
    Duration interval = Duration.ZERO;
    Instant anchor = Instant.EPOCH;
    boolean afterEnd = false;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> interval = in.span();
        case 2 -> anchor = in.time();
        case 3 -> afterEnd = in.flag();
        default -> in.skip();
      }
    }
    return afterEnd ? new Schedule.FixedDelay(interval) : new Schedule.Every(interval, anchor);
  }

  @SuppressWarnings("JavaPeriodGetDays") // years, months and days are all written
  private static void writePeriod(ProtoWriter out, Schedule.EveryPeriod every) {
    out.number(1, every.interval().getYears());
    out.number(2, every.interval().getMonths());
    out.number(3, every.interval().getDays());
    out.time(4, every.anchor());
    out.text(5, every.zone());
    out.number(6, ProtoEnums.DST_GAP.number(every.dst().gap()));
    out.number(7, ProtoEnums.DST_OVERLAP.number(every.dst().overlap()));
  }

  private static Schedule readPeriod(ProtoReader in) {
    Period interval = Period.ZERO;
    Instant anchor = Instant.EPOCH;
    String zone = "";
    Gap gap = Gap.RUN_AFTER;
    Overlap overlap = Overlap.UNSPECIFIED;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> interval = interval.withYears(in.small());
        case 2 -> interval = interval.withMonths(in.small());
        case 3 -> interval = interval.withDays(in.small());
        case 4 -> anchor = in.time();
        case 5 -> zone = in.text();
        case 6 -> gap = ProtoEnums.DST_GAP.read(in);
        case 7 -> overlap = ProtoEnums.DST_OVERLAP.read(in);
        default -> in.skip();
      }
    }
    return new Schedule.EveryPeriod(interval, anchor, zone, new DstRules(gap, overlap));
  }

  private static void writeRecurrence(ProtoWriter out, Schedule.Recurrence recurrence) {
    out.text(1, recurrence.rule());
    out.time(2, recurrence.anchor());
    out.text(3, recurrence.zone());
    LocalDateTime end = recurrence.end();
    out.maybeTime(4, end == null ? null : end.toInstant(ZoneOffset.UTC));
  }

  private static Schedule readRecurrence(ProtoReader in) {
    String rule = "";
    Instant anchor = Instant.EPOCH;
    String zone = "";
    @Nullable LocalDateTime end = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> rule = in.text();
        case 2 -> anchor = in.time();
        case 3 -> zone = in.text();
        case 4 -> end = LocalDateTime.ofInstant(in.time(), ZoneOffset.UTC);
        default -> in.skip();
      }
    }
    return new Schedule.Recurrence(rule, anchor, zone, end);
  }
}
