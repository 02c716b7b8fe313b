package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.schedule.ScheduleCalculator;
import io.scheduleddb.scheduler.policy.DueTimes;
import io.scheduleddb.scheduler.policy.MisfireRules;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Makes the commands by which users give a job another spec.
///
/// @param admission completes drafts
record ReplaceCommandFactory(JobAdmission admission, DueTimes dues) {

  /// What replaces `stored`, or what is stored when that is null.
  ///
  /// @param from up to when the old schedule holds
  /// @param trace the span of the request
  /// @throws ProblemException naming the field
  Command.ReplaceJob replacement(
      JobDraft draft, @Nullable Job stored, Instant from, @Nullable TraceContext trace) {
    JobSpec spec = likeStored(draft, admission.spec(draft, from), stored);
    boolean dueAsBefore = stored != null && spec.isDueAs(stored.spec());
    MisfireRules.@Nullable Overdue overdue =
        stored == null || dueAsBefore
            ? MisfireRules.Overdue.NOTHING
            : new MisfireRules(dues).overdue(stored, from);
    if (overdue == null) {
      throw new ProblemException(
          Problem.Kind.UNAVAILABLE,
          "job \""
              + spec.id()
              + "\" is thousands of occurrences behind; ask again when they are"
              + " recorded");
    }
    Instant first =
        dueAsBefore ? asBefore(spec, from) : firstDue(draft, spec, stored, overdue, from);
    return new Command.ReplaceJob(
        new Command.CreateJob(spec, first, draft.fingerprint(), null, trace),
        from,
        List.of(),
        overdue.due(),
        overdue.missed());
  }

  /// A recurring job that is due as before needs no first instant, and may have none. A one-time
  /// job may be over.
  private static Instant asBefore(JobSpec spec, Instant from) {
    return spec.schedule() instanceof Schedule.Once once ? once.due() : from;
  }

  /// With the schedule that is stored, when the client asks for no other one. What was left open is
  /// as it came out then: rules for changes of the clock, which clients are shown, and the start of
  /// an interval, which would otherwise move each time the same request is made.
  private static JobSpec likeStored(JobDraft draft, JobSpec spec, @Nullable Job stored) {
    if (stored == null) {
      return spec;
    }
    JobSpec same = spec.with(stored.spec().schedule());
    Instant start = start(same.schedule());
    Schedule asked = start == null ? spec.schedule() : new ScheduleParser(draft, start).schedule();
    boolean alike =
        unsaid(asked).equals(unsaid(same.schedule()))
            && Objects.equals(ScheduleCalculator.dst(spec), ScheduleCalculator.dst(same));
    return alike ? same : spec;
  }

  /// What the schedule is counted from; null when it is counted from nothing.
  private static @Nullable Instant start(Schedule schedule) {
    return switch (schedule) {
      case Schedule.Every every -> every.anchor();
      case Schedule.EveryPeriod every -> every.anchor();
      case Schedule.Recurrence rule -> rule.anchor();
      case Schedule.Once _, Schedule.Cron _ -> null;
    };
  }

  private static Schedule unsaid(Schedule schedule) {
    return switch (schedule) {
      case Schedule.Cron cron ->
          new Schedule.Cron(cron.expression(), cron.zone(), cron.dialect(), DstRules.UNSAID);
      case Schedule.EveryPeriod every ->
          new Schedule.EveryPeriod(every.interval(), every.anchor(), every.zone());
      case Schedule.Once _, Schedule.Every _, Schedule.Recurrence _ -> schedule;
    };
  }

  private Instant firstDue(
      JobDraft draft,
      JobSpec spec,
      @Nullable Job stored,
      MisfireRules.Overdue overdue,
      Instant from) {
    long most = spec.bounds().maxOccurrences();
    long scheduled = stored == null ? 0 : started(stored, overdue, from);
    if (most > 0 && scheduled >= most) {
      throw JobAdmission.bad(
          "/max_occurrences", most + " is not more than the " + scheduled + " that there were");
    }
    // The first run of a job that is there already may be long over.
    Instant run = spec.bounds().start();
    return stored == null || (run != null && run.isAfter(from))
        ? admission.firstDue(draft, spec, from)
        : admission.firstDue(spec, from);
  }

  /// How many occurrences there were, and are to be made up for: without the one that is still to
  /// come, and without those that are missed.
  private static long started(Job job, MisfireRules.Overdue overdue, Instant now) {
    Instant next = job.nextDue();
    boolean pending = next != null && (next.isAfter(now) || job.spec().schedule().recurring());
    return job.occurrences() - (pending ? 1 : 0) + overdue.due().size();
  }
}
