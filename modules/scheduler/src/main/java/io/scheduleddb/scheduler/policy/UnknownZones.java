package io.scheduleddb.scheduler.policy;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Precondition;
import java.time.Instant;
import java.time.zone.ZoneRulesException;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Jobs whose time zone this node's data doesn't know, after a downgrade or because the node is the
/// last to be upgraded.
///
/// What such a job is due at is known, since it was reckoned elsewhere, but not what follows. So
/// the occurrence takes its course, the job *stays* where it is (its next occurrence is given as
/// the very same, which the log takes as that), and is paused for this reason: whoever looks at it
/// finds out why, and resumes it once the leader knows the zone. Nothing else waits for it.
public final class UnknownZones {
  private UnknownZones() {}

  /// What follows `due` as `reckoning` says; `due` itself when nobody here can tell.
  public static @Nullable Instant nextOr(Instant due, Supplier<@Nullable Instant> reckoning) {
    try {
      return reckoning.get();
    } catch (ZoneRulesException e) {
      return due;
    }
  }

  /// What `reckoning` says; null when nobody here can tell.
  static <T> @Nullable T known(Supplier<@Nullable T> reckoning) {
    try {
      return reckoning.get();
    } catch (ZoneRulesException e) {
      return null;
    }
  }

  /// Whether a job whose occurrence at `due` is followed by `next` stays where it is.
  public static boolean stays(Instant due, @Nullable Instant next) {
    return due.equals(next);
  }

  public static Command pause(Job job) {
    Command.Client pause = new Command.PauseJob(job.id(), reason(job.spec()), List.of());
    return new Command.Conditional(job.id(), Precondition.none().pinnedTo(job), pause);
  }

  private static String reason(JobSpec spec) {
    return "the time-zone data of the node that delivers doesn't know " + zone(spec);
  }

  /// What a user asked for, which needs the zone of `spec`.
  ///
  /// @throws ProblemException when this node's data doesn't know it
  public static <T extends @Nullable Object> T asked(JobSpec spec, Supplier<T> reckoning) {
    try {
      return reckoning.get();
    } catch (ZoneRulesException e) {
      throw new ProblemException(
          Problem.Kind.CONFLICT, "the time-zone data of this node doesn't know " + zone(spec));
    }
  }

  private static String zone(JobSpec spec) {
    String zone = String.valueOf(spec.schedule().zone());
    return spec.exclude().isNothing() ? zone : "a zone of the job or of what it excludes";
  }
}
