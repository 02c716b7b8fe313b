package io.scheduleddb.api.log;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobNotices;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.DstRules;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.secret.SecretText;

/// Which format of the log a command needs. Each version reads all formats up to its own [#NEWEST];
/// a cluster writes the newest one that all of its members read, which rises by itself once the
/// last of them is upgraded, and never falls. What needs a higher one is refused until then: a node
/// that doesn't know a command stops, and one that passes over a field becomes another replica than
/// the rest.
///
/// | format | what came with it |
/// |---|---|
/// | 2 | everything that nodes understand which don't tell their format |
/// | 3 | batches of jobs, conditions, replacing, triggering and rescheduling a job; recurrence rules, dialects, rules for clock changes, `misfire_max_age`, `jitter`, the overlap policies `queue` and `replace`; a cancelled job that was paused has its next occurrence recorded as cancelled, also while an earlier one is under way |
/// | 4 | redelivering and backfilling occurrences |
/// | 5 | calendars and exclusions |
/// | 6 | queues: their limits, jobs that are in one or have a concurrency key, and how long attempts waited |
/// | 7 | which time-zone data jobs were reckoned by |
/// | 8 | pauses that end by themselves, and what becomes of what was due during one |
/// | 9 | what may have been called before its queue had limits isn't skipped by a pause of its job |
/// | 10 | calendars by the clock of each job; which failures are retried, and what receivers asked for by `Retry-After`; jobs that call nobody; a job that was over before its pause goes on into that; what may have been called before its job had a key or changed its queue isn't skipped; a queue lets nothing go before its instant, also when a clock was set back; queues that are held back because a receiver asked for it, and rates that hold at the receiver; `max_occurrences` doesn't count what was missed; names of jobs |
/// | 11 | API keys, and the audit log; secrets, and signatures by which receivers know who calls |
/// | 12 | how jobs have done lately; notices of that, and jobs that are paused when they only fail |
/// | 13 | namespaces, and API keys for some of them |
/// | 14 | a job that a receiver pauses goes on with an occurrence that has been tried |
/// | 15 | a job that is replaced goes on though its next occurrence had been waiting already; `max_occurrences` doesn't count what was missed, also when the job had gone on from it |
/// | 16 | a job that is rescheduled on a condition is reckoned anew when one of its calendars has changed meanwhile; a paused job that had no next occurrence gets one when it may have one again; a cancel ends a redelivery that waits, also right after the call before it |
/// | 17 | an occurrence that is open again gets no outcome when its schedule passes over it |
/// | 18 | release 1.1: retrying now; the cluster-wide delivery pause; a rotation keeps all earlier secrets and tokens that are still valid |
///
/// Every addition to `log.proto`, and every change to the effect of a command, needs a format. A
/// release closes the newest format; until then, all changes share it. The number appears here and
/// as `since` in `log.proto`, and tests compare the two.
public final class LogFormat {
  /// That of nodes which don't tell theirs.
  public static final int FIRST = 2;

  /// The newest that this version reads.
  public static final int NEWEST = 18;

  private LogFormat() {}

  /// The least format in which `command` can be logged.
  public static int of(Command command) {
    return switch (command) {
      case Command.CreateJob create -> of(create.spec());
      case Command.RecordAttempt record ->
          record.attempt().waited().isZero()
              ? Math.max(of(record.entry()), of(record.verdict()))
              : 6;
      case Command.SkipOccurrences skip -> of(skip.entry());
      // A job that stays where it is, see `UnknownZones` of the scheduler.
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
      case Command.PutQueue put -> {
        int secret = put.queue().signingSecret() == null ? 6 : 11;
        yield put.queue().notices().equals(JobNotices.NONE) ? secret : 12;
      }
      case Command.DeleteQueue _, Command.PauseQueue _, Command.LineUp _, Command.Proceed _ -> 6;
      case Command.PauseJob pause -> pause.pause() == null ? FIRST : 8;
      case Command.EndPause _, Command.PassPause _ -> 8;
      case Command.RedeliverOccurrence _, Command.RedeliverOccurrences _, Command.BackfillJob _ ->
          4;
      case Command.PutCalendar put -> put.exclusions().isInJobZone() ? 10 : 5;
      case Command.DeleteCalendar _, Command.FollowCalendar _ -> 5;
      case Command.Reckoned reckoned -> Math.max(5, of(reckoned.command()));
      case Command.Audited audited -> of(audited.command());
      case Command.RetryJob _, Command.PauseDeliveries _, Command.ResumeDeliveries _ -> 18;
      case Command.NoteZoneData _ -> 7;
      case Command.PurgeSuccesses _ -> 18;
      case Command.HoldQueue _ -> 10;
      case Command.PutNamespace put -> put.quota().maxBytes() == 0 ? 13 : 18;
      case Command.DeleteNamespace _ -> 13;
      case Command.CreateKey create -> create.key().binding().namespaces().isEmpty() ? 11 : 13;
      case Command.RotateKey _,
          Command.DeleteKey _,
          Command.NoteKeyUse _,
          Command.NoteAudit _,
          Command.DeleteSecret _ ->
          11;
      case Command.SendNotices send -> send.overflow() ? 18 : 12;
      case Command.PutSecret put -> put.unchanged() == null ? 11 : 18;
      case Command.SetDefaultNotices _ -> 12;
    };
  }

  private static int of(JobSpec spec) {
    if (!spec.id().namespace().isDefault()) {
      return 13;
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

  /// Nodes that know none would send the names of secrets in their place.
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
    return rules.equals(DstRules.UNSAID) ? FIRST : 3;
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
