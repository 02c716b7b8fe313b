package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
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
  /// The lateness beyond which an occurrence is a misfire.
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

  /// Returns this cancellation with `pause` attached to the job, unless the job already has a
  /// pause. `pause` is the job's last pause, or null if it was never paused.
  public LateCancellation after(@Nullable Pause pause) {
    return job.pause() != null
        ? this
        : new LateCancellation(job.with(pause), passed, earliest, latest);
  }

  /// Returns the `recorded` due times that certainly count toward `max_occurrences`.
  ///
  /// @param recorded the due times that have an outcome, oldest first. The list must include missed
  ///   ones: the dispatcher may record the oldest overdue times as missed while the command is in
  ///   flight, and they determined which times the command dropped.
  /// @param replaced whether the job may have continued with another schedule, in which case the
  ///   due times in `passed` don't count
  /// @param offset the job's jitter offset
  public List<Instant> counted(List<Instant> recorded, boolean replaced, Duration offset) {
    return without(recorded, replaced, overdue -> dropped(overdue, latest.minus(offset)));
  }

  /// Like [#counted], but includes every due time that may have counted. `recorded` must exclude
  /// missed ones.
  public List<Instant> countedAtMost(List<Instant> recorded, boolean replaced, Duration offset) {
    return without(
        recorded,
        replaced,
        overdue -> droppedAtLeast(overdue, earliest.minus(offset), latest.minus(offset)));
  }

  private List<Instant> without(
      List<Instant> recorded, boolean replaced, ToIntFunction<List<Instant>> countDropped) {
    if (replaced) {
      return recorded.stream().filter(due -> !passed.contains(due)).toList();
    }
    // The job's pending occurrence, which precedes `passed`, was overdue, too.
    long before = recorded.stream().filter(due -> due.isBefore(passed.getFirst())).count();
    int pending = (int) Math.max(0, before - 1);
    List<Instant> overdue = recorded.subList(pending, recorded.size());
    int inPause = (int) overdue.stream().filter(due -> job.missedAt(due) != null).count();
    List<Instant> later = overdue.subList(inPause, overdue.size());
    Set<Instant> dropped = new HashSet<>();
    if (inPause > 0) {
      Misfire paused = Objects.requireNonNull(job.missedAt(overdue.getFirst()));
      dropped.addAll(overdue.subList(0, dropped(paused, inPause)));
    }
    if (!later.isEmpty()) {
      dropped.addAll(later.subList(0, countDropped.applyAsInt(later)));
    }
    return recorded.stream().filter(due -> !dropped.contains(due)).toList();
  }

  /// Returns a lower bound on the number of occurrences dropped at any time from `from` to `to`. If
  /// `misfire_max_age` leaves no misfire, the misfire policy drops nothing more.
  private int droppedAtLeast(List<Instant> overdue, Instant from, Instant to) {
    int old = tooOld(overdue, to);
    boolean misfireRemains = old < overdue.size() && isMisfire(overdue.get(old), from);
    return misfireRemains ? dropped(overdue, from) : tooOld(overdue, from);
  }

  /// Returns how many of the oldest overdue occurrences may have been dropped by `now`.
  private int dropped(List<Instant> overdue, Instant now) {
    return isMisfire(overdue.getFirst(), now)
        ? Math.max(tooOld(overdue, now), dropped(job.spec().policies().misfire(), overdue.size()))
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
