package io.scheduleddb.schedule;

import io.scheduleddb.api.DurationText;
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

/// Explains why a schedule is or isn't due at an instant. [ScheduleCalculator#next] alone decides
/// whether the schedule is due; this class only finds the parts of the schedule that cause that
/// result.
final class ScheduleExplainer {
  private ScheduleExplainer() {}

  /// @param due whether `at` is a scheduled time according to [ScheduleCalculator#next], ignoring
  ///   bounds
  static List<Reason> of(JobSpec job, Instant at, boolean due) {
    return switch (job.schedule()) {
      case Schedule.Once once -> once(once, due);
      case Schedule.Every every ->
          at.isBefore(every.anchor())
              ? List.of(start("anchor", every.anchor()))
              : List.of(every(every, at, due));
      case Schedule.After _ ->
          List.of(Reason.of(Code.SCHEDULE, "the job runs when its predecessors have ended"));
      case Schedule.Manual _ ->
          List.of(Reason.of(Code.SCHEDULE, "the job runs only when it is triggered"));
      case Schedule.FixedDelay(Duration delay) ->
          List.of(
              Reason.of(
                      Code.SCHEDULE,
                      "each execution is due "
                          + DurationText.of(delay)
                          + " after the previous one has ended")
                  .with("fixed_delay", delay.toString()));
      case Schedule.Cron cron -> {
        CronTimes times = CronExpressionCache.read(cron, job.id());
        var mismatches = CronMismatch.of(cron, times);
        yield explainer(cron.zone(), ScheduleCalculator.dst(cron, times), times, mismatches::at)
            .at(at, due);
      }
      case Schedule.EveryPeriod every -> {
        IntervalTimes times = IntervalTimes.of(every);
        yield at.isBefore(every.anchor())
            ? List.of(start("anchor", every.anchor()))
            : explainer(every.zone(), every.dst(), times, local -> period(times, local))
                .at(at, due);
      }
      case Schedule.Recurrence rule -> {
        ZonedRecurrence times = ZonedRecurrence.of(rule);
        var mismatches = new RecurrenceMismatch(rule);
        yield at.isBefore(rule.anchor())
            ? List.of(start("anchor", rule.anchor()))
            : explainer(rule.zone(), times.dst(), times::first, mismatches::at).at(at, due);
      }
    };
  }

  private static LocalTimeExplainer explainer(
      String zone,
      DstRules dst,
      LocalDueTimes times,
      Function<LocalDateTime, List<Reason>> mismatches) {
    return new LocalTimeExplainer(ZoneId.of(zone).getRules(), dst, times, mismatches);
  }

  private static List<Reason> once(Schedule.Once once, boolean due) {
    String text =
        due
            ? "this is the job's only scheduled time"
            : "the job's only scheduled time is " + once.due();
    Code code = due ? Code.SCHEDULE : Code.TIMESTAMP;
    return List.of(Reason.of(code, text).with("timestamp", once.due()));
  }

  private static Reason every(Schedule.Every every, Instant at, boolean due) {
    Duration since = Duration.between(every.anchor(), at);
    Duration past = Duration.ofMillis(since.toMillis() % every.interval().toMillis());
    String whole =
        "a whole number of intervals of " + DurationText.of(every.interval()) + " after the anchor";
    return (due
            ? Reason.of(Code.SCHEDULE, "it is " + whole)
            : Reason.of(Code.INTERVAL, "it is " + DurationText.of(past) + " past " + whole))
        .with("interval", every.interval().toString())
        .with("anchor", every.anchor());
  }

  private static List<Reason> period(IntervalTimes times, LocalDateTime local) {
    var wanted = times.anchor().toLocalTime();
    return List.of(
        local.toLocalTime().equals(wanted)
            ? Reason.of(Code.INTERVAL, "the date doesn't match the interval " + times.period())
                .with("interval", times.period().toString())
                .with("anchor", times.anchor().toString())
            : LocalTimeExplainer.field(
                "time_of_day", local.toLocalTime().toString(), wanted.toString()));
  }

  static Reason start(String field, Instant first) {
    return Reason.of(Code.START, field + " is later, at " + first).with(field, first);
  }
}
