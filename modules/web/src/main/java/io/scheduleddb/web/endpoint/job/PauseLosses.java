package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.PauseService;
import java.time.Instant;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Counts the scheduled times that the pauses or resumes of one request drop. Dropping them is the
/// purpose of most pauses, so it warns only if a misfire policy asks to keep them, or if they were
/// due before the pause. Thread-safe.
final class PauseLosses {
  private static final int MAX_COUNTED_TIMES = 1_000;
  private static final int MAX_NAMED_JOBS = 3;

  private enum Warning {
    PAUSE_IGNORES_JOB_POLICY(
        "a pause drops scheduled times even if the job has misfire_policy fire_all (%s); to run the times within the pause, repeat it with misfire_policy: fire_all, or use jobs backfill afterward"),
    RESUME_IGNORES_JOB_POLICY(
        "a resume drops the scheduled times of the pause even if the job has misfire_policy fire_all (%s); to run them, use jobs backfill"),
    ALREADY_WAITING(
        "a pause skips executions that were already waiting (%s), whatever the misfire_policy; to run them, redeliver them"),
    ALREADY_OVERDUE(
        "a pause also drops the scheduled times that were already overdue (%s); to run them, repeat it with misfire_policy: fire_all, or use jobs backfill afterward"),
    DEPENDENT(
        "the misfire_policy of a pause or resume doesn't apply to a recurring dependent job (%s), which misses its runs during the pause; to run them, redeliver them");

    private final String text;

    Warning(String text) {
      this.text = text;
    }
  }

  private final NodeServices node;
  private final Map<Warning, SortedSet<String>> warnedJobs = new EnumMap<>(Warning.class);
  private int total;
  private boolean isUnknown;

  PauseLosses(NodeServices node) {
    this.node = node;
  }

  /// Runs `pause`, and notes what it drops.
  Job ofPause(JobId id, Supplier<Job> pause) {
    Job before = find(id);
    List<Instant> wereOpen = before == null ? List.of() : node.pauses().openTimes(before);
    Job job = pause.get();
    int ended = node.pauses().endedTimes(job, wereOpen);
    add(ended);
    reviewPause(job, ended, count(job));
    if (before != null && before.status() != JobStatus.PAUSED && dropsOverdueTimes(job)) {
      warn(Warning.ALREADY_OVERDUE, job);
    }
    return job;
  }

  /// Runs `resume`, and notes what it drops.
  Job ofResume(JobId id, @Nullable Misfire requested, Supplier<Job> resume) {
    Job before = find(id);
    Job job = resume.get();
    reviewResume(job, requested, before == null ? null : policyOfPause(before));
    return job;
  }

  /// Notes the warnings that a pause without an end and without a policy would cause.
  void previewPause(Job job, PauseService.Preview preview) {
    reviewPause(job.with(null), preview.skipped(), 0);
    // A paused job's next execution counts as started while it is stored. A dry run leaves it
    // stored even if the pause would defer it, so in that case count as after a resume.
    Instant now = node.clock().instant();
    Job after =
        preview.defersNext()
            ? job.with(new Pause(now.minus(job.spec().offset()), null))
            : job.as(JobStatus.PAUSED).with(new Pause(now, null));
    if (job.status() != JobStatus.PAUSED && droppedTimes(after, 1) > 0) {
      warn(Warning.ALREADY_OVERDUE, job);
    }
  }

  /// Notes what a resume without a policy would drop now.
  void previewResume(Job job) {
    Misfire ofPause = policyOfPause(job);
    reviewResume(job.with(new Pause(node.clock().instant(), ofPause)), null, ofPause);
  }

  /// @param ended the waiting executions that it has skipped, which no policy brings back
  /// @param dropped the times within the pause
  private void reviewPause(Job job, int ended, int dropped) {
    Pause pause = job.pause();
    Misfire requested = policyOfPause(job);
    if (cannotApply(requested, job)) {
      warn(Warning.DEPENDENT, job);
      return;
    }
    boolean ignoresJobPolicy = requested == null && asksForAll(job);
    if (ended > 0 && (requested == Misfire.FIRE_ALL || ignoresJobPolicy)) {
      warn(Warning.ALREADY_WAITING, job);
    }
    if (ignoresJobPolicy && (dropped > 0 || pause == null || !pause.ends())) {
      warn(Warning.PAUSE_IGNORES_JOB_POLICY, job);
    }
  }

  /// Returns whether a pause that has just begun would drop any time even if it ended at once.
  private boolean dropsOverdueTimes(Job job) {
    return droppedTimes(job.with(new Pause(job.updatedAt(), policyOfPause(job))), 1) > 0;
  }

  private void reviewResume(Job job, @Nullable Misfire requested, @Nullable Misfire ofPause) {
    int dropped = count(job);
    if (cannotApply(requested, job)) {
      warn(Warning.DEPENDENT, job);
    } else if (requested == null && ofPause == null && asksForAll(job) && dropped > 0) {
      warn(Warning.RESUME_IGNORES_JOB_POLICY, job);
    }
  }

  private static @Nullable Misfire policyOfPause(Job job) {
    Pause pause = job.pause();
    return pause == null ? null : pause.misfire();
  }

  private static boolean cannotApply(@Nullable Misfire requested, Job job) {
    return requested != null
        && requested != Misfire.SKIP
        && job.spec().schedule() instanceof Schedule.After after
        && after.recurring();
  }

  /// For one-time and dependent jobs, `fire_all` is only the default.
  private static boolean asksForAll(Job job) {
    Schedule schedule = job.spec().schedule();
    return schedule.recurring()
        && schedule.hasInstants()
        && job.spec().policies().misfire() == Misfire.FIRE_ALL;
  }

  private @Nullable Job find(JobId id) {
    try {
      return node.scheduling().job(id, Consistency.LOCAL);
    } catch (ProblemException e) {
      return null; // The change reports the problem.
    }
  }

  private int count(Job job) {
    int dropped = droppedTimes(job, limit());
    add(dropped);
    return dropped;
  }

  private int droppedTimes(Job job, int limit) {
    try {
      return node.pauses().droppedTimes(job, limit);
    } catch (ProblemException e) {
      // The request has used up its time for calculations, but the change has been made.
      giveUp();
      return 0;
    }
  }

  /// Once the total is reached, it only matters whether a job drops any time.
  private synchronized int limit() {
    return Math.max(1, MAX_COUNTED_TIMES - total);
  }

  private synchronized void add(int dropped) {
    total = Math.min(MAX_COUNTED_TIMES, total + dropped);
  }

  private synchronized void giveUp() {
    isUnknown = true;
  }

  private synchronized void warn(Warning warning, Job job) {
    warnedJobs.computeIfAbsent(warning, _ -> new TreeSet<>()).add(job.id().name());
  }

  /// Writes the member `dropped_times`, unless it is 0 or unknown.
  synchronized void write(JsonBuffer out) {
    if (total > 0 && !isUnknown) {
      out.name("dropped_times").number(total);
    }
  }

  synchronized List<String> warnings() {
    Stream<String> unknown =
        Stream.ofNullable(isUnknown ? "the dropped scheduled times could not be counted" : null);
    return Stream.concat(
            warnedJobs.entrySet().stream()
                .map(each -> each.getKey().text.formatted(names(each.getValue()))),
            unknown)
        .toList();
  }

  private static String names(SortedSet<String> jobs) {
    int others = jobs.size() - MAX_NAMED_JOBS;
    return jobs.stream().limit(MAX_NAMED_JOBS).collect(Collectors.joining(", "))
        + (others > 0 ? " and " + others + " more" : "");
  }
}
