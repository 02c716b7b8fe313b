package io.scheduleddb.system.effects;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Compares a program's effects with those that it had in a release.
///
/// A later release may add fields. But the absence of a field that the release knew has a meaning,
/// such as "no outcome yet". An added field is therefore a difference if any of the release's
/// recordings has it in the same place.
final class Differences {
  private static final String NONE = "(none)";

  private final Set<String> releasedFields = new HashSet<>();

  /// @param released all recordings of the release
  Differences(List<Recording> released) {
    for (Recording recording : released) {
      for (int i = 0; i < recording.effects().size(); i++) {
        collectFields(routeOf(recording.program().lines().get(i)), recording.effects().get(i));
      }
    }
  }

  /// Returns one line for each difference, such as `retries 4 .body.status: "failed" -> "pending"`.
  List<String> between(Recording released, Recording current) {
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < released.effects().size(); i++) {
      String step = released.program().name() + " " + (i + 1) + " ";
      Place place = new Place(step, routeOf(released.program().lines().get(i)));
      compare(place, released.effects().get(i), current.effects().get(i), lines);
    }
    return lines;
  }

  /// Returns a call's time, destination, subject and attempt.
  static String nameOfCall(JsonObject call) {
    JsonObject headers = call.getJsonObject("headers");
    return String.join(
        " ",
        call.getString("at"),
        call.getString("path"),
        headers.getString("ce-subject", headers.getString("webhook-id", "")),
        headers.getString("ce-type", "attempt " + headers.getString("scheduled-attempt", "")));
  }

  /// A value's location.
  ///
  /// @param path names the value in messages
  /// @param kind is the same for all values with the same meaning
  private record Place(String path, String kind) {
    Place field(String name) {
      return new Place(path + "." + name, kindOfField(kind, name));
    }

    Place item(String name) {
      return new Place(path + "[" + name + "]", kind);
    }
  }

  private static String kindOfField(String parent, String name) {
    return name.equals("calls") && !parent.contains(".") ? "call." : parent + "." + name;
  }

  /// Returns a request's path without its names and query, or a command's first two words.
  private static String routeOf(String line) {
    String[] words = line.split(" ");
    return words[0].equals("scheduled-db") && words.length > 2
        ? words[1] + " " + words[2]
        : words[1]
            .replaceAll("\\?.*|^/namespaces/[^/]+(?=/)", "")
            .replaceAll("(/[^/]+)/[^/]+", "$1/*")
            .replace('.', '_');
  }

  private void collectFields(String kind, JsonValue value) {
    if (value instanceof JsonObject object) {
      object.forEach((name, child) -> {
        releasedFields.add(kindOfField(kind, name));
        collectFields(kindOfField(kind, name), child);
      });
    } else if (value instanceof JsonArray array) {
      array.forEach(item -> collectFields(kind, item));
    }
  }

  private void compare(Place place, JsonValue before, JsonValue now, List<String> lines) {
    if (before instanceof JsonObject old && now instanceof JsonObject current) {
      for (String name : union(old, current)) {
        if (old.containsKey(name) || releasedFields.contains(place.field(name).kind())) {
          compare(place.field(name), old.get(name), current.get(name), lines);
        }
      }
    } else if (before instanceof JsonArray oldArray && now instanceof JsonArray currentArray) {
      Map<String, JsonValue> old = itemsByName(place, oldArray);
      Map<String, JsonValue> current = itemsByName(place, currentArray);
      for (String name : union(old, current)) {
        compare(place.item(name), old.get(name), current.get(name), lines);
      }
    } else if (before == null || !before.equals(now)) {
      lines.add(place.path() + ": " + show(before) + " -> " + show(now));
    }
  }

  /// Names calls by their content, so that one missing call doesn't shift all later ones.
  private static Map<String, JsonValue> itemsByName(Place place, JsonArray array) {
    Map<String, JsonValue> items = new LinkedHashMap<>();
    for (JsonValue item : array) {
      String name =
          place.kind().equals("call.") ? nameOfCall(item.asJsonObject()) : "" + items.size();
      while (items.containsKey(name)) {
        name += " again";
      }
      items.put(name, item);
    }
    return items;
  }

  private static Set<String> union(Map<String, JsonValue> one, Map<String, JsonValue> other) {
    Set<String> names = new LinkedHashSet<>(one.keySet());
    names.addAll(other.keySet());
    return names;
  }

  /// Abbreviates objects, because later releases add fields to them.
  private static String show(JsonValue value) {
    return switch (value) {
      case null -> NONE;
      case JsonObject _ -> "{…}";
      case JsonArray array -> "[" + array.size() + " items]";
      default -> value.toString();
    };
  }
}
