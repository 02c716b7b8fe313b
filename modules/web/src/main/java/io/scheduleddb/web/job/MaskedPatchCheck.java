package io.scheduleddb.web.job;

import io.scheduleddb.api.HttpUrl;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.MergePatch;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Prevents a caller who isn't allowed to see a job's credentials from redirecting them to the
/// caller's own receiver.
public final class MaskedPatchCheck {
  private MaskedPatchCheck() {}

  /// Throws if a patch changes the URL of a call or notification to another origin, unless the same
  /// patch sets or removes every masked value that would be sent there.
  ///
  /// @param shown the job before the patch, as the caller sees it
  /// @param patched the job after the patch
  public static void require(JobSpec shown, String patch, JobDraft patched) {
    List<List<String>> moved = new ArrayList<>();
    if (shown.target() instanceof Target.Http http
        && isMoved(http.url(), patched.get(JobSchema.WEBHOOK_URL, ""))) {
      masked(shown.target().headers(), patched.get(JobSchema.WEBHOOK_HEADERS, List.of()))
          .forEach(name -> moved.add(List.of(JobSchema.WEBHOOK_HEADERS.name(), name)));
    }
    addMoved(
        shown.notifications(),
        JobNotifications.of(patched.get(JobSchema.ON_FAILURE), patched.get(JobSchema.ON_SUCCESS)),
        moved);
    requireSet(moved, patch);
  }

  /// Makes the same check for the notification rules of a queue.
  public static void require(JobNotifications shown, String patch, JobNotifications patched) {
    List<List<String>> moved = new ArrayList<>();
    addMoved(shown, patched, moved);
    requireSet(moved, patch);
  }

  private static void addMoved(
      JobNotifications shown, JobNotifications patched, List<List<String>> moved) {
    addMoved(JobSchema.ON_FAILURE, shown.onFailure(), patched.onFailure(), moved);
    addMoved(JobSchema.ON_SUCCESS, shown.onSuccess(), patched.onSuccess(), moved);
  }

  private static void requireSet(List<List<String>> moved, String patch) {
    List<String> kept =
        moved.stream()
            .filter(path -> !MergePatch.sets(patch, path))
            .map(path -> String.join(".", path))
            .toList();
    if (!kept.isEmpty()) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "the new URL would receive credentials that need the scope read: in the same patch, set or remove "
              + String.join(", ", kept));
    }
  }

  /// Adds the paths of the masked values that a notification rule would send to a new origin.
  private static void addMoved(
      JobField<NotificationRule> field,
      @Nullable NotificationRule shown,
      @Nullable NotificationRule rule,
      List<List<String>> moved) {
    NotificationDestination before =
        shown == null || !shown.isCalled() ? null : shown.destination();
    NotificationDestination after = rule == null || !rule.isCalled() ? null : rule.destination();
    if (before != null && after != null && isMoved(before.url(), after.url())) {
      masked(before.headers(), after.headers())
          .forEach(name -> moved.add(List.of(field.name(), "headers", name)));
      if (after.routingKey() != null) {
        moved.add(List.of(field.name(), "routing_key"));
      }
    }
  }

  private static boolean isMoved(String before, String after) {
    return !after.isEmpty()
        && (before.isEmpty() || !HttpUrl.of(after).hasOriginOf(HttpUrl.of(before)));
  }

  /// Returns the names of the headers in `after` that are masked in `shown`.
  private static Stream<String> masked(List<Header> shown, List<Header> after) {
    return after.stream()
        .map(Header::name)
        .filter(name -> shown.contains(new Header(name, Header.MASK)));
  }
}
