package io.scheduleddb.api.job;

import io.scheduleddb.api.schedule.Schedule;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// Recognizes declarations: jobs that a file or an application stores again with each deployment.
///
/// If purging removed such a job, the next deployment would create it again. Its definition and
/// status therefore stay as a *marker*. Clients read, compare, list and delete a marker like any
/// finished job, so they need no rules of their own for it.
public final class Declarations {
  /// The label with which `apply` assigns a job to a set.
  public static final String SET_LABEL = "apply-set";

  /// Distinguishes generated IDs from names. [IdOrigin] can't, because any change of a job resets
  /// it.
  private static final Pattern UUID =
      Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){4}\\p{XDigit}{8}");

  private Declarations() {}

  /// Returns whether purging must leave a marker for a job.
  public static boolean needsMarker(Job job) {
    return job.declaration() != DeclarationState.NONE
        || job.spec().labels().containsKey(SET_LABEL)
        || (job.spec().schedule().recurring() && !UUID.matcher(job.id().name()).matches());
  }

  /// Returns whether a job is finished, and can take a spec whose schedule has ended without any
  /// effect on its graph.
  public static boolean canStayEnded(Job job, JobSpec spec) {
    Schedule before = job.spec().schedule();
    return job.status().isFinal()
        && before.hasInstants()
        && spec.schedule().hasInstants()
        && before.recurring() == spec.schedule().recurring();
  }

  /// Returns whether a job was created as a marker, and hasn't run since.
  public static boolean wasCreatedEnded(@Nullable Job job) {
    return job != null
        && job.status().isFinal()
        && StoredReason.of(job.reason()) == StoredReason.ALREADY_ENDED;
  }
}
