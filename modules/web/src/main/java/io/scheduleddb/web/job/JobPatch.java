package io.scheduleddb.web.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.web.json.CompactJson;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import jakarta.json.stream.JsonParser.Event;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Applies a merge patch (RFC 7396) to a job's API representation. Read-only fields are removed
/// first, and so is `type`, which follows from the schedule. Unpatched values keep their exact
/// text.
public final class JobPatch {
  static final String JSON_NULL = "null";

  private JobPatch() {}

  /// Returns the request body for the patched job.
  ///
  /// @throws ProblemException if the patch isn't a JSON object
  public static String apply(String patch, JobSpec spec) {
    JsonBuffer shown = new JsonBuffer().open('{');
    JobWriter.writeSpec(spec, shown);
    Map<String, Object> job = read(JsonInput.decoded(shown.close('}').toBytes()));
    job.keySet().removeIf(name -> !JobFields.TABLE.containsKey(name) || name.equals("type"));
    Map<String, Object> changes = read(patch);
    SchedulePatch.removeReplacedSchedule(job, changes);
    removeReplacedTarget(job, changes);
    removeReplacedPayload(job, changes);
    if (JSON_NULL.equals(changes.get("unique_key"))) {
      job.remove("unique_for");
    }
    PolicyPatch.removeDefaults(job, changes, spec);
    JsonBuffer merged = new JsonBuffer();
    write(merge(job, changes), merged);
    return merged.toString();
  }

  /// Checks a patch's syntax.
  ///
  /// @throws ProblemException if the patch isn't a JSON object
  public static void requireObject(String patch) {
    var _ = read(patch);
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

  /// Returns whether a patch sets or removes the member at `path`.
  static boolean sets(String patch, List<String> path) {
    Object value = read(patch);
    for (String name : path) {
      value = value instanceof Map<?, ?> members ? members.get(name) : null;
    }
    return value != null;
  }

  /// Parses an object's members. A nested object becomes a map, and any other value its compact
  /// text.
  static Map<String, Object> read(String json) {
    try (JsonInput in = new JsonInput(json)) {
      if (in.next() != Event.START_OBJECT) {
        throw new ProblemException(Problem.field("", "the body must be a JSON object"));
      }
      FieldErrors errors = new FieldErrors();
      Map<String, Object> members = members(in, errors);
      in.end();
      errors.refuse();
      return members;
    }
  }

  private static Map<String, Object> members(JsonInput in, FieldErrors errors) {
    Map<String, Object> members = new LinkedHashMap<>();
    ObjectReader.readMembers(in, errors, name -> members.put(name, value(in)));
    return members;
  }

  private static Object value(JsonInput in) {
    if (in.event() != Event.START_OBJECT) {
      return CompactJson.copy(in);
    }
    FieldErrors inside = new FieldErrors();
    Map<String, Object> members = members(in, inside);
    inside.throwInside();
    return members;
  }

  private static Object merge(@Nullable Object target, Object patch) {
    if (!(patch instanceof Map<?, ?> changes)) {
      return patch;
    }
    Map<String, Object> merged = new LinkedHashMap<>();
    if (target instanceof Map<?, ?> members) {
      members.forEach((name, value) -> merged.put((String) name, value));
    }
    changes.forEach((name, value) -> {
      if (value.equals(JSON_NULL)) {
        merged.remove((String) name);
      } else {
        merged.put((String) name, merge(merged.get((String) name), value));
      }
    });
    return merged;
  }

  private static void write(Object value, JsonBuffer out) {
    if (!(value instanceof Map<?, ?> members)) {
      out.raw(value.toString());
      return;
    }
    out.open('{');
    members.forEach((name, member) -> write(member, out.escapedName((String) name)));
    out.close('}');
  }
}
