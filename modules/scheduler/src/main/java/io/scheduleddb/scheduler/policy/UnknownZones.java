package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.StoredReason;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.PauseCommand;
import io.scheduleddb.api.log.Precondition;
import java.time.Instant;
import java.time.zone.ZoneRulesException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Handles jobs whose time zone is missing from this node's data, after a downgrade or because the
/// node is the last to be upgraded.
///
/// The job's pending due time is known, because another node computed it, but this node can't
/// compute the due time after it. The execution therefore runs normally, and the command that
/// advances the job sets the next due time to the current one. The state machine recognizes this
/// value, and the job is said to *stay*. The job is then paused with a reason, and a user resumes
/// it once the leader knows the zone. Other jobs aren't affected.
public final class UnknownZones {
  private UnknownZones() {}

  /// Returns the result of `computation`, or `due` itself if the time zone is unknown.
  public static @Nullable Instant nextOr(Instant due, Supplier<@Nullable Instant> computation) {
    try {
      return computation.get();
    } catch (ZoneRulesException e) {
      return due;
    }
  }

  /// Returns the result of `computation`, or null if the time zone is unknown.
  public static <T> @Nullable T known(Supplier<@Nullable T> computation) {
    try {
      return computation.get();
    } catch (ZoneRulesException e) {
      return null;
    }
  }

  /// Returns whether `next` says that a job stays at `due`.
  public static boolean stays(Instant due, @Nullable Instant next) {
    return due.equals(next);
  }

  public static Command pause(Job job) {
    PauseCommand.PauseJob pause =
        new PauseCommand.PauseJob(job.id(), reason(job.spec()), List.of());
    return Envelope.conditional(job.id(), Precondition.none().pinnedTo(job), pause);
  }

  /// Returns whether a command comes from [#pause] instead of a user.
  public static boolean isAutomatic(PauseCommand.PauseJob pause) {
    return StoredReason.of(pause.reason()) == StoredReason.UNKNOWN_ZONE;
  }

  private static String reason(JobSpec spec) {
    return StoredReason.UNKNOWN_ZONE.text() + zone(spec);
  }

  /// Runs a computation for a user's request that needs the time zone of `spec`.
  ///
  /// @throws ProblemException if this node doesn't know the zone
  public static <T extends @Nullable Object> T asked(JobSpec spec, Supplier<T> computation) {
    try {
      return computation.get();
    } catch (ZoneRulesException e) {
      throw new ProblemException(
          Problem.Kind.CONFLICT, "this node's time zone data does not include " + zone(spec));
    }
  }

  private static String zone(JobSpec spec) {
    String zone = String.valueOf(spec.schedule().zone());
    return spec.exclude().isNothing() ? zone : "a zone of the job or of its exclusions";
  }
}
