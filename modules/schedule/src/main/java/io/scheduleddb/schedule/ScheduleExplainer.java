package io.scheduleddb.schedule;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.Explanation.Code;
import io.scheduleddb.api.service.Explanation.Reason;
import io.scheduleddb.schedule.cron.CronExpressionCache;
import io.scheduleddb.schedule.cron.CronMismatch;
import io.scheduleddb.schedule.cron.CronTimes;
import io.scheduleddb.schedule.localtime.IntervalTimes;
import io.scheduleddb.schedule.localtime.LocalDueTimes;
import io.scheduleddb.schedule.localtime.LocalTimeExplainer;
import io.scheduleddb.schedule.recurrence.RecurrenceMismatch;
import io.scheduleddb.schedule.recurrence.ZonedRecurrence;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.function.Function;

/// Says why a schedule is due at an instant, or isn't. Whether it is, [ScheduleCalculator#next]
/// decides alone: here is told which of its rules stand for that.
final class ScheduleExplainer {
  private ScheduleExplainer() {}

  /// @param due what [ScheduleCalculator#next] says of `at`, bounds aside
  static List<Reason> of(JobSpec job, Instant at, boolean due) {
    return switch (job.schedule()) {
      case Schedule.Once once -> once(once, due);
      case Schedule.Every every ->
          at.isBefore(every.anchor())
              ? List.of(start("anchor", every.anchor()))
              : List.of(every(every, at, due));
      case Schedule.Cron cron -> {
        CronTimes times = CronExpressionCache.read(cron, job.id());
        var misses = CronMismatch.of(cron, times);
        yield wall(cron.zone(), ScheduleCalculator.dst(cron, times), times, misses::at).at(at, due);
      }
      case Schedule.EveryPeriod every -> {
        IntervalTimes times = IntervalTimes.of(every);
        yield at.isBefore(every.anchor())
            ? List.of(start("anchor", every.anchor()))
            : wall(every.zone(), every.dst(), times, local -> period(times, local)).at(at, due);
      }
      case Schedule.Recurrence rule -> {
        ZonedRecurrence times = ZonedRecurrence.of(rule);
        var misses = new RecurrenceMismatch(rule);
        yield at.isBefore(rule.anchor())
            ? List.of(start("anchor", rule.anchor()))
            : wall(rule.zone(), times.dst(), times::first, misses::at).at(at, due);
      }
    };
  }

  private static LocalTimeExplainer wall(
      String zone,
      DstRules dst,
      LocalDueTimes times,
      Function<LocalDateTime, List<Reason>> misses) {
    return new LocalTimeExplainer(ZoneId.of(zone).getRules(), dst, times, misses);
  }

  private static List<Reason> once(Schedule.Once once, boolean due) {
    String text = due ? "the job is due once, then" : "the job is due once, at " + once.due();
    Code code = due ? Code.SCHEDULE : Code.TIMESTAMP;
    return List.of(Reason.of(code, text).with("timestamp", once.due()));
  }

  private static Reason every(Schedule.Every every, Instant at, boolean due) {
    Duration since = Duration.between(every.anchor(), at);
    Duration past = Duration.ofMillis(since.toMillis() % every.interval().toMillis());
    String whole = "a whole number of intervals of " + every.interval() + " after the anchor";
    return (due
            ? Reason.of(Code.SCHEDULE, "it is " + whole)
            : Reason.of(Code.INTERVAL, "it is " + past + " past " + whole))
        .with("interval", every.interval().toString())
        .with("anchor", every.anchor());
  }

  private static List<Reason> period(IntervalTimes times, LocalDateTime local) {
    var wanted = times.anchor().toLocalTime();
    return List.of(
        local.toLocalTime().equals(wanted)
            ? Reason.of(Code.INTERVAL, "the date isn't one of every " + times.period())
                .with("interval", times.period().toString())
                .with("anchor", times.anchor().toString())
            : LocalTimeExplainer.field(
                "time_of_day", local.toLocalTime().toString(), wanted.toString()));
  }

  static Reason start(String field, Instant first) {
    return Reason.of(Code.START, field + " is later, at " + first).with(field, first);
  }
}
