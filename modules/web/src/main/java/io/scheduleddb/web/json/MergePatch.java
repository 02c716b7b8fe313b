package io.scheduleddb.web.json;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import jakarta.json.stream.JsonParser.Event;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Applies JSON merge patches (RFC 7396). Unpatched values keep their exact text.
public final class MergePatch {
  public static final String JSON_NULL = "null";

  private MergePatch() {}

  /// Returns the text of the patched object. Both arguments come from [#read].
  public static String apply(Map<String, Object> target, Map<String, Object> changes) {
    JsonBuffer merged = new JsonBuffer();
    write(merge(target, changes), merged);
    return merged.toString();
  }

  /// Returns whether a patch sets or removes the member at `path`.
  public static boolean sets(String patch, List<String> path) {
    Object value = read(patch);
    for (String name : path) {
      value = value instanceof Map<?, ?> members ? members.get(name) : null;
    }
    return value != null;
  }

  /// Parses an object's members. A nested object becomes a map, and any other value its compact
  /// text.
  public static Map<String, Object> read(String json) {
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
