package io.scheduleddb.api.log;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.secret.SecretText;

/// Determines the log format that a command requires.
///
/// Each version reads all formats up to its own [#NEWEST]. A cluster writes the newest format that
/// all of its members can read. That format rises automatically when the last member is upgraded,
/// and never falls. Commands that need a higher format than the cluster's are rejected, because an
/// older node would stop on an unknown command, or would ignore an unknown field and diverge from
/// the other replicas.
///
/// | Format | Changes |
/// |---|---|
/// | 2 | everything supported by nodes that don't report their format |
/// | 3 | job batches, preconditions, replacing, triggering and rescheduling a job; recurrence rules, dialects, DST rules, `misfire_max_age`, `jitter`, the overlap policies `queue` and `replace`; cancelling a paused job records its next occurrence as cancelled, even while an earlier one is in flight |
/// | 4 | redelivery and backfill |
/// | 5 | calendars and exclusions |
/// | 6 | queue limits, jobs with a queue or concurrency key, and the waiting time of attempts |
/// | 7 | the version of the time zone data used for each job |
/// | 8 | pauses that end automatically, and the misfire policy for a pause |
/// | 9 | pausing a job doesn't skip an occurrence that may have been called before its queue had limits |
/// | 10 | calendars in each job's time zone; `retry.on`, and storing `Retry-After`; jobs without a URL; a job that had ended before its pause resumes into that status; an occurrence that may have been called before its job got a key or changed its queue isn't skipped; a queue never admits an occurrence early, even if the clock was set back; queues held at a receiver's request, and rates enforced as seen by the receiver; `max_occurrences` doesn't count missed occurrences; job names |
/// | 11 | API keys and the audit log; secrets and signed calls |
/// | 12 | failure streaks, notifications and `pause_after_failures` |
/// | 13 | namespaces, and API keys restricted to them |
/// | 14 | when a receiver pauses a job, an occurrence that was already attempted continues |
/// | 15 | a replaced job continues even if its next occurrence was already waiting; `max_occurrences` doesn't count a missed occurrence, even if the job had advanced past it |
/// | 16 | a conditionally rescheduled job is recomputed if one of its calendars changed in the meantime; a paused job without a next occurrence gets one when its schedule allows it again; cancelling ends a waiting redelivery, even right after the preceding call |
/// | 17 | a reopened occurrence gets no outcome when the schedule skips over it |
/// | 18 | release 1.1: retrying now; the cluster-wide delivery pause; a rotation keeps all earlier secrets and tokens that are still valid; byte quotas, per-namespace counts and notices at a quota; early purging; commands tied to the job that was read; a fence per call; overlap policies for one-time jobs; formats and headers of notifications, and notification rules of namespaces; `payload_base64`; OAuth client credentials |
///
/// Every addition to `log.proto`, and every change to the effect of a command, must be assigned to
/// a format. All changes between two releases share the newest format, which is frozen by the next
/// release. The format number appears here and as `since` in `log.proto`, and tests compare the
/// two.
public final class LogFormat {
  /// The format assumed for nodes that don't report one.
  public static final int FIRST = 2;

  /// The newest format that this version can read.
  public static final int NEWEST = 18;

  private LogFormat() {}

  /// Returns the lowest format in which `command` can be logged.
  public static int of(Command command) {
    return switch (command) {
      case Command.CreateJob create -> of(create.spec());
      case Command.RecordAttempt record ->
          record.attempt().waited().isZero()
              ? Math.max(of(record.entry()), of(record.verdict()))
              : 6;
      case Command.SkipOccurrences skip -> of(skip.entry());
      // If `nextDue` equals `due`, the command marks a job whose time zone is unknown; see
      // `UnknownZones` in the scheduler.
      case Command.AdvanceJob advance -> advance.due().equals(advance.nextDue()) ? 3 : FIRST;
      case Command.CancelJob _,
          Command.DeleteJob _,
          Command.ResumeJob _,
          Command.GrantSlot _,
          Command.CloseSlot _,
          Command.ReleaseGrants _,
          Command.PurgeHistory _,
          Command.CheckContent _ ->
          FIRST;
      case Command.Conditional conditional ->
          conditional.expected() instanceof Precondition.SameJob
              ? 18
              : Math.max(3, of(conditional.command()));
      case Command.ReplaceJob replace -> Math.max(3, of(replace.job()));
      case Command.CreateJobs create ->
          create.jobs().stream().mapToInt(LogFormat::of).reduce(3, Math::max);
      case Command.UseKey _,
          Command.TriggerJob _,
          Command.RescheduleJob _,
          Command.DeferOccurrence _,
          Command.ReplaceOccurrences _ ->
          3;
      case Command.PutQueue put when put.queue().oauth() != null -> 18;
      case Command.PutQueue put -> {
        int secret = put.queue().signingSecret() == null ? 6 : 11;
        yield put.queue().notices().equals(JobNotices.NONE) ? secret : of(put.queue().notices());
      }
      case Command.DeleteQueue _, Command.PauseQueue _, Command.LineUp _, Command.Proceed _ -> 6;
      case Command.PauseJob pause -> pause.pause() == null ? FIRST : 8;
      case Command.EndPause _, Command.PassPause _ -> 8;
      case Command.RedeliverOccurrence _, Command.RedeliverOccurrences _, Command.BackfillJob _ ->
          4;
      case Command.PutCalendar put -> put.exclusions().isInJobZone() ? 10 : 5;
      case Command.DeleteCalendar _, Command.FollowCalendar _ -> 5;
      case Command.CalendarChecked checked -> Math.max(5, of(checked.command()));
      case Command.Audited audited -> of(audited.command());
      case Command.RetryJob _, Command.PauseDeliveries _, Command.ResumeDeliveries _ -> 18;
      case Command.NoteZoneData _ -> 7;
      case Command.PurgeSuccesses _ -> 18;
      case Command.HoldQueue _ -> 10;
      case Command.PutNamespace put ->
          put.quota().maxBytes() == 0 && put.notices().equals(JobNotices.NONE) ? 13 : 18;
      case Command.DeleteNamespace _ -> 13;
      case Command.CreateKey create -> create.key().binding().namespaces().isEmpty() ? 11 : 13;
      case Command.RotateKey _,
          Command.DeleteKey _,
          Command.NoteKeyUse _,
          Command.NoteAudit _,
          Command.DeleteSecret _ ->
          11;
      case Command.SendNotices send ->
          send.jobs().stream()
              .mapToInt(LogFormat::of)
              .reduce(send.overflow() || !send.last().destination().isPlain() ? 18 : 12, Math::max);
      case Command.PutSecret put -> put.unchanged() == null ? 11 : 18;
      case Command.SetDefaultNotices set -> of(set.notices());
    };
  }

  private static int of(JobNotices notices) {
    return notices.isPlain() ? 12 : 18;
  }

  private static int of(JobSpec spec) {
    if (!spec.notices().isPlain()) {
      return of(spec.notices());
    }
    if (!spec.id().namespace().isDefault()) {
      return Math.max(13, JobSchema.since(spec));
    }
    int target = !spec.target().isCalled() ? 10 : hasSecrets(spec.target()) ? 11 : FIRST;
    int overlap =
        switch (spec.policies().overlap()) {
          case SKIP, ALLOW -> FIRST;
          case QUEUE, REPLACE -> 3;
        };
    return Math.max(
        Math.max(JobSchema.since(spec), target), Math.max(overlap, of(spec.schedule())));
  }

  /// Nodes that don't support secrets would send the placeholders literally.
  private static boolean hasSecrets(Target target) {
    return SecretText.hasSecret(target.url())
        || target.headers().stream().anyMatch(header -> SecretText.hasSecret(header.value()));
  }

  private static int of(Schedule schedule) {
    return switch (schedule) {
      case Schedule.Once _, Schedule.Every _ -> FIRST;
      case Schedule.Cron cron -> cron.dialect() == Schedule.Dialect.UNIX ? of(cron.dst()) : 3;
      case Schedule.EveryPeriod every -> of(every.dst());
      case Schedule.Recurrence _ -> 3;
    };
  }

  private static int of(DstRules rules) {
    return rules.equals(DstRules.UNSPECIFIED) ? FIRST : 3;
  }

  private static int of(SlotEntry entry) {
    return entry.cause().equals(SlotEntry.Cause.SCHEDULE) ? FIRST : 3;
  }

  private static int of(Command.Verdict verdict) {
    return switch (verdict) {
      case Command.Verdict.Final end -> end.reason() == null ? FIRST : 3;
      case Command.Verdict.Retry _ -> FIRST;
    };
  }
}
