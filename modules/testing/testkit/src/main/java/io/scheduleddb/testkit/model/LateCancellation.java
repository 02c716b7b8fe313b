package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/// The cancellation of a job that had fallen behind during an outage. The cancellation records an
/// outcome for each overdue scheduled time that the job hadn't processed yet. Due times that the
/// misfire policy would have dropped are recorded as cancelled instead of missed, but they still
/// don't count toward `max_occurrences`.
///
/// @param job the job after the cancellation
/// @param passed the overdue scheduled times that the job hadn't processed, oldest first
/// @param earliest a lower bound on the requesting node's clock when it handled the request
/// @param latest an upper bound on the requesting node's clock when it handled the request
public record LateCancellation(Job job, List<Instant> passed, Instant earliest, Instant latest) {
  /// The lateness beyond which an execution is a misfire.
  private static final Duration GRACE = Duration.ofSeconds(10);

  /// Returns the late cancellation that a command performed, or null if it performed none.
  ///
  /// @param asked the time of the first cancel request, which may be long before its log entry
  public static @Nullable LateCancellation of(LoggedCommand logged, @Nullable Instant asked) {
    if (logged.command() instanceof JobCommand.CancelJob cancel
        && logged.reply() instanceof Reply.Cancelled(Job job, boolean _)
        && job.updatedAt().equals(logged.time())) {
      List<Instant> passed =
          cancel.passed().stream().filter(due -> !due.isAfter(logged.time())).toList();
      Instant first = asked != null && asked.isBefore(logged.time()) ? asked : logged.time();
      Instant earliest = first.minusMillis(2 * SimulationSettings.CLOCK_OFF_MS);
      Instant latest = logged.time().plusMillis(2 * SimulationSettings.CLOCK_OFF_MS);
      return passed.isEmpty() ? null : new LateCancellation(job, passed, earliest, latest);
    }
    return null;
  }

  /// Returns whether `due` was a misfire by every node's clock when a cancel was `asked`.
  public static boolean wasMisfire(Instant due, Instant asked, JobHistory history) {
    Instant earliest = asked.minusMillis(2 * SimulationSettings.CLOCK_OFF_MS);
    return isMisfire(due, earliest.minus(history.jitterOffset()));
  }

  /// Returns this cancellation with `pause` attached to the job, unless the job already has a
  /// pause. `pause` is the job's last pause, or null if it was never paused.
  public LateCancellation after(@Nullable Pause pause) {
    return job.pause() != null
        ? this
        : new LateCancellation(job.with(pause), passed, earliest, latest);
  }

  /// Returns the due times that certainly count toward `max_occurrences`.
  public List<Instant> counted(FinalJobState ending, JobHistory history) {
    Duration offset = history.jitterOffset();
    return without(ending, history, overdue -> dropped(overdue, latest.minus(offset)));
  }

  /// Like [#counted], but includes every due time that may have counted.
  public List<Instant> countedAtMost(FinalJobState ending, JobHistory history) {
    Duration offset = history.jitterOffset();
    return without(
        ending,
        history,
        overdue -> droppedAtLeast(overdue, earliest.minus(offset), latest.minus(offset)));
  }

  /// Returns the due times that weren't missed, without those that the policies had dropped.
  ///
  /// @param countDropped returns how many of the overdue times outside a pause were dropped
  private List<Instant> without(
      FinalJobState ending, JobHistory history, ToIntFunction<List<Instant>> countDropped) {
    List<Instant> counted = new ArrayList<>(history.scheduled(ending.counted()));
    if (history.phases().size() > 1) {
      // The job may have continued with another schedule.
      counted.removeAll(Set.copyOf(passed));
      return counted;
    }
    List<Instant> overdue = overdue(history.scheduled(List.copyOf(ending.recorded())));
    int inPause = (int) overdue.stream().filter(due -> job.missedAt(due) != null).count();
    if (inPause > 0) {
      Misfire paused = Objects.requireNonNull(job.missedAt(overdue.getFirst()));
      counted.removeAll(Set.copyOf(overdue.subList(0, dropped(paused, inPause))));
    }
    List<Instant> later = overdue.subList(inPause, overdue.size());
    if (!later.isEmpty() && !(inPause > 0 && hasEndedBefore(later.getFirst(), counted))) {
      counted.removeAll(Set.copyOf(later.subList(0, countDropped.applyAsInt(later))));
    }
    return counted;
  }

  /// Returns the `recorded` times from the one that was pending when the command was prepared.
  /// Missed times are included, because the dispatcher may have recorded them since then.
  private List<Instant> overdue(List<Instant> recorded) {
    long before = recorded.stream().filter(due -> due.isBefore(passed.getFirst())).count();
    return recorded.subList((int) Math.max(0, before - 1), recorded.size());
  }

  /// Returns whether the `counted` times before `due` use up `max_occurrences`.
  private boolean hasEndedBefore(Instant due, List<Instant> counted) {
    long max = job.spec().bounds().maxOccurrences();
    return max > 0 && counted.stream().filter(due::isAfter).count() >= max;
  }

  /// Returns a lower bound on the number of executions dropped at any time from `from` to `to`. If
  /// `misfire_max_age` leaves no misfire, the misfire policy drops nothing more.
  private int droppedAtLeast(List<Instant> overdue, Instant from, Instant to) {
    int old = tooOld(overdue, to);
    boolean misfireRemains = old < overdue.size() && isMisfire(overdue.get(old), from);
    return misfireRemains ? dropped(overdue, from) : tooOld(overdue, from);
  }

  /// Returns how many of the oldest overdue executions may have been dropped by `now`.
  private int dropped(List<Instant> overdue, Instant now) {
    int started = (int) overdue.stream().filter(due -> !due.isAfter(now)).count();
    return isMisfire(overdue.getFirst(), now)
        ? Math.max(tooOld(overdue, now), dropped(job.spec().policies().misfire(), started))
        : 0;
  }

  private int tooOld(List<Instant> overdue, Instant now) {
    Duration oldest = job.spec().policies().misfireMaxAge();
    return oldest == null
        ? 0
        : (int) overdue.stream().filter(due -> isTooOld(due, oldest, now)).count();
  }

  private static boolean isMisfire(Instant due, Instant now) {
    return Duration.between(due, now).compareTo(GRACE) > 0;
  }

  private static boolean isTooOld(Instant due, Duration oldest, Instant now) {
    Duration late = Duration.between(due, now);
    return late.compareTo(GRACE) > 0 && late.compareTo(oldest) > 0;
  }

  private static int dropped(Misfire misfire, int all) {
    return switch (misfire) {
      case SKIP -> all;
      case FIRE_LAST -> all - 1;
      case FIRE_ALL -> 0;
    };
  }
}
