package io.scheduleddb.api.log;

import static io.scheduleddb.api.log.LogFormat.VERSION_0_1;
import static io.scheduleddb.api.log.LogFormat.VERSION_1_0;
import static io.scheduleddb.api.log.LogFormat.VERSION_1_1;
import static io.scheduleddb.api.log.LogFormat.VERSION_1_2;
import static io.scheduleddb.api.log.LogFormat.VERSION_1_3;
import static io.scheduleddb.api.log.LogFormat.VERSION_1_4;
import static io.scheduleddb.api.log.LogFormat.VERSION_1_5;
import static io.scheduleddb.api.log.LogFormat.VERSION_2_0;

/// A change to the effect of existing commands. It applies only to entries whose [LogFormat] has
/// it, so that old and new nodes compute the same state during a rolling upgrade.
public enum LogFeature {
  /// Executions that are due during a pause are counted and get an outcome, and a pause doesn't
  /// skip an execution that may have been called before its queue had limits.
  PAUSE_OUTCOMES(VERSION_0_1),
  /// `max_occurrences` doesn't count missed executions.
  MISSED_NOT_COUNTED(VERSION_1_0),
  /// `Retry-After` is stored and holds queues, and rates are enforced as the receiver sees them.
  RECEIVER_THROTTLING(VERSION_1_0),
  /// A pause keeps the executions that may have been attempted, and outlasts its job's completion.
  PAUSE_KEEPS_PROGRESS(VERSION_1_0),
  /// An execution that has waited never gets the start time of its previous entry.
  UNIQUE_START_TIMES(VERSION_1_0),
  /// Paused and conditionally rescheduled jobs follow changes to their calendars.
  FOLLOW_CALENDAR_CHANGES(VERSION_1_0),
  /// A reopened execution ends when its job is cancelled, but not when the schedule passes it.
  REOPENED_EXECUTIONS(VERSION_1_0),
  /// Commands are recorded in the audit log.
  AUDIT_LOG(VERSION_1_0),
  /// Outcomes update failure streaks, cause notifications and can pause their job.
  NOTIFICATIONS(VERSION_1_0),
  /// A failure streak that was notified is kept even if it has no outcome.
  STREAK_WITHOUT_OUTCOME(VERSION_1_1),
  /// An attempt's fence is the log index at its start, instead of the index of its grant.
  FENCE_PER_CALL(VERSION_1_1),
  /// Overlap policies apply to one-time jobs, and to an execution whose policy changes.
  ONE_TIME_OVERLAP(VERSION_1_1),
  /// Namespaces have byte quotas and their own limits on resources and notifications.
  STORAGE_QUOTAS(VERSION_1_1),
  /// A rotation keeps all earlier secrets and tokens that are still valid.
  ROTATION_KEEPS_ALL(VERSION_1_1),
  /// Deleting a namespace removes it from API keys.
  KEYS_LEAVE_NAMESPACE(VERSION_1_1),
  /// Calls and outcomes are counted in rollups.
  STATISTICS(VERSION_1_1),

  /// A job's spec is kept when its request is replaced.
  PAST_SPECS(VERSION_1_1),
  /// A replacement that shortens a job's jitter offset also applies it to the pending execution.
  SHORTER_JITTER(VERSION_1_1),

  /// The call of an at-most-once attempt is claimed in the log before it starts.
  CALL_CLAIMS(VERSION_1_1),
  /// A trigger doesn't take the next due time of a paused job.
  TRIGGER_AVOIDS_NEXT_DUE(VERSION_1_1),
  /// Successful executions can be purged early.
  EARLY_PURGE(VERSION_1_1),
  /// A pause skips an execution that has waited for an earlier one or for its predecessors and
  /// hasn't started since.
  PAUSE_SKIPS_ADMITTED(VERSION_1_1),
  /// The reasons that the state machine itself writes have their current wording.
  REWORDED_REASONS(VERSION_1_1),
  /// A replacement records an open execution as missed only if the job hasn't advanced past it.
  REPLACEMENT_MISSES_ONLY_NEXT(VERSION_1_1),
  /// A job's open executions are limited.
  OPEN_EXECUTION_LIMIT(VERSION_1_1),
  /// Notifications are sent only if the oldest of them is still pending.
  EXACT_NOTIFICATION_RANGES(VERSION_1_1),
  /// An execution that may have been attempted keeps that mark when its job leaves its queue.
  TRIED_WITHOUT_QUEUE(VERSION_1_1),
  /// An execution doesn't inherit the queue ticket of a withdrawn one with the same due time.
  FRESH_TICKETS(VERSION_1_1),
  /// A job's mark for rescheduling lasts as long as its schedule, even if its spec is replaced.
  MARKS_FOLLOW_SCHEDULE(VERSION_1_1),
  /// Operations follow the manual's table of phases, and executions can have notes.
  EXECUTION_PHASES(VERSION_1_2),
  /// The runs of a dependent job wait for each other, and a job that wasn't needed doesn't fail.
  GRAPH_RUNS(VERSION_1_2),
  /// Under the quota of a namespace, its queues take turns in leasing.
  QUEUES_TAKE_TURNS(VERSION_1_2),
  /// Attempts and outcomes are also counted by queue and handler, with their time in the queue.
  HANDLER_STATISTICS(VERSION_1_2),
  /// A bulk redelivery leaves out one-time jobs that have completed since, or are running again.
  REDELIVERY_SKIPS_REPAIRED(VERSION_1_2),
  /// A change to the settings of a queue reaches all of its waiting executions.
  QUEUE_REORDERING(VERSION_1_2),
  /// A worker job that is due when it is created is queued by the same command.
  QUEUED_AT_CREATION(VERSION_1_2),

  /// Generated keys and IDs leave only short-lived records, and namespaces have a quota for
  /// records.
  BOUNDED_RECORDS(VERSION_1_2),
  /// An attempt keeps the name of its worker and its output.
  ATTEMPT_OUTPUT(VERSION_1_2),

  /// Steps are numbered in the order of finishing, an execution can have several waits, progress
  /// resets its retry budget, and a group keeps the order and the errors of its children.
  CONCURRENT_WAITS(VERSION_1_3),

  /// A snooze releases its concurrency key if it may be a wait for children.
  SNOOZE_RELEASES_KEY(VERSION_1_3),

  /// An execution lists its open descendants, so that it can cancel them without the jobs in
  /// between.
  OPEN_DESCENDANTS(VERSION_1_3),

  /// A dependent job that waits again doesn't wait for a predecessor that can't signal it.
  REVIVED_DEPENDENTS(VERSION_1_3),

  /// A new cluster purges and summarizes everything that it can. A byte quota keeps the last
  /// failure of each job, and leaves purge marks.
  HISTORY_BUDGET(VERSION_1_3),

  /// A redelivery makes a one-time job pending even in the millisecond in which the job finished.
  IMMEDIATE_REDELIVERY(VERSION_1_3),

  /// Pauses, cancellations, replacements, restarts, rate limits and the default group timeout have
  /// rules for resumable executions and their children.
  RESUMABLE_RULES(VERSION_1_3),

  /// A pause, a new time or a trigger also stops an execution that may already have been called.
  STOPS_UNCERTAIN_CALLS(VERSION_1_3),

  /// Namespaces take turns in ending waits and passing signals, and the holds of a queue's keys end
  /// one page at a time.
  BACKLOGS_TAKE_TURNS(VERSION_1_3),

  /// Executions that have begun may exceed the quotas of their namespace in order to finish.
  QUOTA_OVERDRAFT(VERSION_1_3),

  /// A lease that ends in a suspension is recorded and counted, and attempts have diagnostics.
  PASSES(VERSION_1_3),
  /// A lease counts the repeated polls that got it, so that it can end if no poll has delivered it.
  COUNTED_POLLS(VERSION_1_4),
  /// A queued retry ends at `retry.max_age` if its job has a `misfire_max_age`.
  EXPIRING_RETRIES(VERSION_1_4),
  /// Executions whose worker keeps crashing are leased apart from each other.
  CRASH_ISOLATION(VERSION_1_4),
  /// A concurrency key without a limit offers its first execution for each handler.
  HANDLER_TURNS(VERSION_1_4),

  /// Jobs have a health, which is reported until the destination has received it. Retries that the
  /// next scheduled time ends have failed, and a namespace has several overflow jobs.
  JOB_HEALTH(VERSION_1_4),

  /// An execution keeps its workers' marks and the step that failed, and can wait for an event
  /// again. Steps that handle an error, and the workers of release 1.2, don't reset its retry
  /// budget.
  CHECKED_REPLAY(VERSION_1_4),

  /// The idempotency key of a "retry now" records whether it has ended a sleep.
  RECORDED_SLEEP_ENDS(VERSION_1_4),

  /// A create makes its own room at `max_jobs`, so the leader needn't keep any in advance.
  ROOM_ON_DEMAND(VERSION_1_4),

  /// An execution that an earlier leader may have called can be cancelled during a delivery pause.
  CANCELS_DURING_PAUSE(VERSION_1_4),

  /// Purging leaves a marker for a declaration.
  DECLARATION_MARKERS(VERSION_1_4),

  /// A one-time job keeps events before it is due, and while it waits for predecessors. A wait that
  /// ends early leaves the deadline of its execution as it is, if others are open.
  EARLY_EVENTS(VERSION_1_4),

  /// Early purging keeps the execution of a dependent job while a predecessor could start it again.
  LATE_SIGNALS(VERSION_1_4),

  /// An execution can't complete without a call once its job has a target.
  CHECKED_COMPLETIONS(VERSION_1_4),

  /// The redelivery or backfill of an older run doesn't end the trouble of a later one.
  ORDERED_RECOVERY(VERSION_1_5),

  /// The statistics leave out the outcomes of notification jobs.
  UNCOUNTED_NOTIFICATIONS(VERSION_1_5),

  /// A job can be overdue while it waits for its predecessors, or because one has failed.
  OVERDUE_DEPENDENTS(VERSION_1_5),

  /// An execution that waits for a later one of its job blocks no other job with its key.
  OUT_OF_ORDER_KEYS(VERSION_1_5),

  /// No purge removes an open execution, and a finished job stays as long as its newest outcome.
  KEPT_OPEN_EXECUTIONS(VERSION_1_5),

  /// A timed pause covers nothing after its end time, even if the job is resumed later.
  EXACT_PAUSE_END(VERSION_1_5),

  /// An execution that a previous leader may be calling can be cancelled without its job.
  CANCELS_UNCERTAIN_EXECUTIONS(VERSION_2_0),

  /// The retention keeps the latest executions of a recurring job.
  KEPT_LATEST_EXECUTIONS(VERSION_2_0),
  /// A job keeps what an edit of its schedule has decided about the current period.
  SCHEDULE_EDITS(VERSION_2_0),
  /// A lease that was granted ahead is released when it expires, unless it is known to have
  /// started.
  EXPIRY_RELEASES_AHEAD(VERSION_2_0),
  /// The scheduled times that a job drops are reported, unless a later one starts soon.
  DROPPED_TIMES(VERSION_2_0),
  /// A pause holds waiting executions, and follows its job's misfire policy by default.
  PAUSES_FOLLOW_JOB(VERSION_2_0),
  /// A trigger and a scheduled time wait for each other, and under `fire_last`, a newer time takes
  /// the place of one that hasn't started.
  WAITING_TIMES(VERSION_2_0),
  /// In a fair queue, the calls of one key leave room for those of others, and the hold of a key
  /// outlasts its rate limit.
  INDEPENDENT_KEYS(VERSION_2_0),
  /// A one-time job has one pending execution, and its executions wait for each other.
  ONE_PENDING_EXECUTION(VERSION_2_0),
  /// A heartbeat with a stack trace reports a crash, and an expired lease names its likely cause.
  CRASH_REPORTS(VERSION_2_0),
  /// A key with a limit of one is held until the outcome, and any other limit counts only running
  /// work. The jobs of earlier releases get the default retry policy.
  EXCLUSIVE_KEYS(VERSION_2_0),
  /// A job that the server has paused stays unhealthy until it is resumed, even after a success.
  PAUSE_OUTLASTS_SUCCESS(VERSION_2_0),
  /// The step that marks a final failure resets the retry budget.
  FAILURES_RESET_BUDGET(VERSION_2_0);

  private final int since;

  LogFeature(int since) {
    this.since = since;
  }

  /// Returns whether entries of `format` are applied with this feature.
  public boolean isIn(int format) {
    return LogFormat.ofVersion(format) >= since;
  }
}
