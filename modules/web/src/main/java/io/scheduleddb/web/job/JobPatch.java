package io.scheduleddb.web.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.MergePatch;
import java.util.List;
import java.util.Map;

/// Applies a merge patch (RFC 7396) to a job's API representation. Read-only fields are removed
/// first, and so is `type`, which follows from the schedule. Unpatched values keep their exact
/// text.
public final class JobPatch {
  static final String JSON_NULL = MergePatch.JSON_NULL;

  private JobPatch() {}

  /// Returns the request body for the patched job.
  ///
  /// @param derived the retry fields that the patch may derive again
  /// @throws ProblemException if the patch isn't a JSON object
  public static String apply(String patch, JobSpec spec, List<JobField<?>> derived) {
    JsonBuffer shown = new JsonBuffer().open('{');
    JobWriter.writeSpec(spec, shown);
    Map<String, Object> job = MergePatch.read(JsonInput.decoded(shown.close('}').toBytes()));
    job.keySet().removeIf(name -> !JobFields.TABLE.containsKey(name) || name.equals("type"));
    Map<String, Object> changes = MergePatch.read(patch);
    SchedulePatch.removeReplacedSchedule(job, changes);
    removeReplacedTarget(job, changes);
    removeReplacedPayload(job, changes);
    if (JSON_NULL.equals(changes.get("unique_key"))) {
      job.remove("unique_for");
      job.remove("unique_release");
    }
    PolicyPatch.removeDefaults(job, changes, spec, derived);
    return MergePatch.apply(job, changes);
  }

  /// Checks a patch's syntax.
  ///
  /// @throws ProblemException if the patch isn't a JSON object
  public static void requireObject(String patch) {
    var _ = MergePatch.read(patch);
  }

  /// Removes the settings that no longer apply if the patch removes the URL, or switches between a
  /// call, a callback and a worker.
  private static void removeReplacedTarget(Map<String, Object> job, Map<String, Object> changes) {
    if (JSON_NULL.equals(changes.get("webhook_url"))) {
      job.keySet().removeIf(name -> name.startsWith("webhook_"));
      job.keySet().removeAll(List.of("payload_base64", "oauth2", "completion"));
    }
    if (!JSON_NULL.equals(changes.getOrDefault("handler", JSON_NULL))) {
      TargetValidator.CALL_FIELDS.forEach(field -> job.remove(field.name()));
    } else if (job.containsKey("handler")
        && (changes.containsKey("handler")
            || !JSON_NULL.equals(changes.getOrDefault("webhook_url", JSON_NULL)))) {
      job.keySet().removeAll(List.of("handler", "timeout", "worker_absence", "hold_key"));
    }
    Object handler = changes.getOrDefault("handler", job.getOrDefault("handler", JSON_NULL));
    Object completion =
        changes.getOrDefault("completion", job.getOrDefault("completion", JSON_NULL));
    if (JSON_NULL.equals(handler) && !completion.toString().equalsIgnoreCase("\"callback\"")) {
      TargetValidator.LEASE_FIELDS.forEach(field -> job.remove(field.name()));
    }
  }

  /// A job has one payload, so setting either kind removes the other.
  private static void removeReplacedPayload(Map<String, Object> job, Map<String, Object> changes) {
    if (!JSON_NULL.equals(changes.getOrDefault("payload", JSON_NULL))) {
      job.remove("payload_base64");
    }
    if (!JSON_NULL.equals(changes.getOrDefault("payload_base64", JSON_NULL))) {
      job.remove("payload");
      job.remove("webhook_body");
    }
  }

  /// Returns a warning for each unknown field that a patch removes. Any other value is rejected.
  public static List<String> warnings(String patch) {
    return MergePatch.read(patch).keySet().stream()
        .filter(name -> !JobFields.TABLE.containsKey(name) && !JobSchema.SHOWN.contains(name))
        .map(name -> "the patch removes nothing with " + name + ", which is not a known field")
        .toList();
  }
}
