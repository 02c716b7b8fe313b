package io.scheduleddb.cli.importer.entry;

import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonFields;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonStructure;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/// An object in the input that records which of its fields were read. Importers see their input
/// only through this class, so a field that they neither read nor [#ignore] is always reported.
///
/// A lowercase name matches a field in any case, as SQL columns require. A field that is null or
/// empty counts as absent. The methods throw [CliException] for a value of the wrong type.
public final class SourceFields {
  private final JsonObject object;
  private final String path;
  private final Set<String> consumed = new HashSet<>();
  private final Map<String, List<SourceFields>> children = new HashMap<>();

  public SourceFields(JsonObject object) {
    this(object, "");
  }

  private SourceFields(JsonObject object, String path) {
    this.object = object;
    this.path = path;
  }

  /// Returns the names of the fields, without consuming them.
  public Set<String> names() {
    return object.keySet();
  }

  /// Returns whether a field has a value, without consuming it.
  public boolean has(String name) {
    return !isEmpty(value(name));
  }

  /// Returns a field as text, without consuming it or checking its type.
  public String peek(String name) {
    return JsonFields.text(value(name));
  }

  /// Declares fields as irrelevant to the job's behavior.
  public void ignore(String... names) {
    for (String name : names) {
      consumed.add(key(name));
    }
  }

  /// Consumes a field if it has the given value, and leaves any other value to be reported.
  public void ignoreDefault(String name, String value) {
    if (peek(name).equalsIgnoreCase(value)) {
      ignore(name);
    }
  }

  /// Returns a scalar as text, or an empty string if it is absent.
  public String text(String name) {
    JsonValue value = take(name);
    if (value instanceof JsonStructure && !isEmpty(value)) {
      throw invalid(name, "a string");
    }
    return isEmpty(value) ? "" : JsonFields.text(value);
  }

  /// Returns a scalar as text, and fails if it is absent.
  public String required(String name) {
    String text = text(name).strip();
    if (text.isEmpty()) {
      throw CliException.badData(path + name + " is missing");
    }
    return text;
  }

  /// Returns an integer, which may be written as a string.
  public long number(String name, long otherwise) {
    String text = text(name).strip();
    try {
      return text.isEmpty() ? otherwise : new BigDecimal(text).longValueExact();
    } catch (NumberFormatException | ArithmeticException e) {
      throw invalid(name, "an integer");
    }
  }

  /// Returns an integer from 0 to the largest `int`.
  public int count(String name, int otherwise) {
    long number = number(name, otherwise);
    if (number < 0 || number > Integer.MAX_VALUE) {
      throw invalid(name, "an integer from 0 to " + Integer.MAX_VALUE);
    }
    return (int) number;
  }

  /// Returns a boolean, in any of the forms that databases export.
  public boolean flag(String name) {
    return switch (text(name).strip().toLowerCase(Locale.ROOT)) {
      case "true", "t", "1", "y", "yes" -> true;
      case "false", "f", "0", "n", "no", "" -> false;
      default -> throw invalid(name, "true or false");
    };
  }

  public List<String> texts(String name) {
    JsonArray array = array(name);
    if (array.stream().anyMatch(JsonStructure.class::isInstance)) {
      throw invalid(name, "a list of strings");
    }
    ignore(name);
    return array.stream().map(JsonFields::text).toList();
  }

  /// Returns a nested object, whose own fields are tracked. It is empty if the field is absent.
  public SourceFields object(String name) {
    JsonValue value = value(name);
    if (!isEmpty(value) && !(value instanceof JsonObject)) {
      throw invalid(name, "an object");
    }
    JsonObject inner = value instanceof JsonObject found ? found : JsonValue.EMPTY_JSON_OBJECT;
    return children
        .computeIfAbsent(key(name), key -> List.of(new SourceFields(inner, path + key + ".")))
        .getFirst();
  }

  /// Returns the objects in a list. A single object counts as a list of one, as it does in XML.
  public List<SourceFields> objects(String name) {
    if (value(name) instanceof JsonObject single && !single.isEmpty()) {
      return List.of(object(name));
    }
    List<SourceFields> all = new ArrayList<>();
    for (JsonValue item : array(name)) {
      if (!(item instanceof JsonObject inner)) {
        throw invalid(name, "a list of objects");
      }
      all.add(new SourceFields(inner, path + key(name) + "[" + all.size() + "]."));
    }
    return all.isEmpty() ? all : children.computeIfAbsent(key(name), _ -> all);
  }

  /// Returns the elements of a list unchecked, for a caller that imports each as an entry.
  public List<JsonValue> entries(String name) {
    if (take(name) instanceof JsonObject single && !single.isEmpty()) {
      return List.of(single);
    }
    return array(name);
  }

  /// Returns the paths of the fields that have a value and were neither read nor ignored.
  public List<String> unread() {
    List<String> unread = new ArrayList<>();
    object.forEach((name, value) -> {
      if (consumed.contains(name) || isEmpty(value)) {
        return;
      }
      List<SourceFields> nested = children.get(name);
      if (nested == null) {
        unread.add(path + name);
      } else {
        nested.forEach(child -> unread.addAll(child.unread()));
      }
    });
    return unread;
  }

  /// Returns an exception that names a field, its value and what is expected.
  public CliException invalid(String name, String expected) {
    JsonValue value = value(name);
    String found =
        value instanceof JsonArray
            ? "a list"
            : value instanceof JsonObject ? "an object" : value.toString();
    return CliException.badData(path + key(name) + " must be " + expected + ", but is " + found);
  }

  private JsonArray array(String name) {
    JsonValue value = value(name);
    if (!isEmpty(value) && !(value instanceof JsonArray)) {
      throw invalid(name, "a list");
    }
    return value instanceof JsonArray array ? array : JsonValue.EMPTY_JSON_ARRAY;
  }

  private JsonValue take(String name) {
    ignore(name);
    return value(name);
  }

  private JsonValue value(String name) {
    return object.getOrDefault(key(name), JsonValue.NULL);
  }

  private String key(String name) {
    return object.containsKey(name) || !name.equals(name.toLowerCase(Locale.ROOT))
        ? name
        : object.keySet().stream().filter(name::equalsIgnoreCase).findFirst().orElse(name);
  }

  private static boolean isEmpty(JsonValue value) {
    return switch (value) {
      case JsonObject inner -> inner.isEmpty();
      case JsonArray array -> array.isEmpty();
      default -> JsonFields.text(value).isEmpty();
    };
  }
}
