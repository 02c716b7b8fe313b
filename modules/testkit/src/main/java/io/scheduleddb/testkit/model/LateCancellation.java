package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.simulation.SimulationSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A cancel of a job that was behind, because nobody had delivered for a while: it ends instants
/// that the job never came to. Those that the misfire policy would have dropped are cancelled
/// instead of missed, and count for `max_occurrences` no more than if they were missed.
///
/// @param job as the cancel left it
/// @param passed the instants that the job hadn't come to, the oldest first
/// @param earliest the earliest that the clock of whoever asked may have shown
/// @param latest the latest that it may have shown
public record LateCancellation(Job job, List<Instant> passed, Instant earliest, Instant latest) {
  /// Up to this late an occurrence is late; beyond, the misfire policy decides.
  private static final Duration GRACE = Duration.ofSeconds(10);

  /// What a command has cancelled late; null when it hasn't.
  ///
  /// @param asked when a cancel of the job was asked for first: the log may have taken long with it
  public static @Nullable LateCancellation of(LoggedCommand logged, @Nullable Instant asked) {
    if (logged.command() instanceof Command.CancelJob cancel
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

  /// The same, of a job that has had a pause; null: none.
  public LateCancellation after(@Nullable Pause pause) {
    return job.pause() != null
        ? this
        : new LateCancellation(job.with(pause), passed, earliest, latest);
  }

  /// Those of the `recorded` instants of the job that count for `max_occurrences`.
  ///
  /// @param replaced whether the job may have gone on with another schedule: it counts what it came
  ///   to, and none that passed
  /// @param now what the clock of whoever asked showed, less how much later than it is due an
  ///   occurrence starts
  public List<Instant> counted(List<Instant> recorded, boolean replaced, Instant now) {
    if (replaced) {
      return recorded.stream().filter(due -> !passed.contains(due)).toList();
    }
    // The occurrence that was pending was behind, too.
    long before = recorded.stream().filter(due -> due.isBefore(passed.getFirst())).count();
    int pending = (int) Math.max(0, before - 1);
    List<Instant> behind = recorded.subList(pending, recorded.size());
    List<Instant> dropped = behind.subList(0, dropped(behind, now));
    return recorded.stream().filter(due -> !dropped.contains(due)).toList();
  }

  /// How many of these, the oldest first, wouldn't have been delivered at `now`.
  private int dropped(List<Instant> behind, Instant now) {
    Misfire paused = job.missedAt(behind.getFirst());
    if (paused != null) {
      int fell = (int) behind.stream().filter(due -> job.missedAt(due) != null).count();
      return dropped(paused, fell);
    }
    if (Duration.between(behind.getFirst(), now).compareTo(GRACE) <= 0) {
      return 0;
    }
    Policies policies = job.spec().policies();
    Duration oldest = policies.misfireMaxAge();
    int old =
        oldest == null
            ? 0
            : (int) behind.stream().filter(due -> isTooOld(due, oldest, now)).count();
    return Math.max(old, dropped(policies.misfire(), behind.size()));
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
