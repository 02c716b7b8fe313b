package io.scheduleddb.web.json;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import jakarta.json.stream.JsonParser.Event;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;

/// Parses a JSON object with a table of field readers, and collects the errors of all fields.
///
/// A null field is treated as absent, because generated clients send every field that they know.
///
/// @param fields the reader of each known field
/// @param readOnly the fields that only the server sets, which a client may have copied from a
///   response
/// @param <T> the object that the readers populate
public record ObjectReader<T>(Map<String, FieldReader<T>> fields, Set<String> readOnly) {
  /// The error of a read-only field in a request.
  public static final String READ_ONLY = "is not a known field in a request: it is read-only";

  /// The one field in which null counts as a value, because a payload can be any JSON.
  private static final String PAYLOAD = "payload";

  /// The paths that users mean by names whose spelling suggests another field, or none.
  private static final Map<String, List<String>> INTENDED_PATHS =
      Map.of(
          "data", List.of(PAYLOAD),
          "body", List.of(PAYLOAD),
          "max_age", List.of("retry", "max_age"),
          "give_up_after", List.of("retry", "give_up_after"),
          "max_attempts", List.of("retry", "max_attempts"));

  /// Reads the input's current value. Throws [InvalidFieldException] if it is invalid.
  @FunctionalInterface
  public interface FieldReader<T> {
    void read(JsonInput in, T into);
  }

  /// Reads the value of the member `name`.
  @FunctionalInterface
  public interface MemberReader {
    void read(String name);
  }

  /// Returns a reader that ignores read-only fields, so that a response can be sent back as a
  /// request.
  public ObjectReader<T> ignoringReadOnly() {
    Map<String, FieldReader<T>> all = new HashMap<>(fields);
    readOnly.forEach(name -> all.put(name, (_, _) -> {}));
    return new ObjectReader<>(Map.copyOf(all), readOnly);
  }

  /// Parses a whole body, which must be one object, and adds every field error to `errors`.
  public void readBody(String json, T into, FieldErrors errors) {
    try (JsonInput in = new JsonInput(json)) {
      in.next();
      readBody(in, into, errors);
      in.end();
    }
  }

  /// Parses the input's current value as a body.
  public void readBody(JsonInput in, T into, FieldErrors errors) {
    if (in.event() != Event.START_OBJECT) {
      throw new ProblemException(Problem.field("", "the body must be a JSON object"));
    }
    readMembers(in, errors, name -> readField(in, name, into));
  }

  /// Parses the object that has just started. Throws one [InvalidFieldException] with all its
  /// errors.
  public void readInside(JsonInput in, T into) {
    FieldErrors errors = new FieldErrors();
    readMembers(in, errors, name -> readField(in, name, into));
    errors.throwInside();
  }

  /// Passes each member of the object that has just started to `reader`.
  public static void readMembers(JsonInput in, FieldErrors errors, MemberReader reader) {
    int depth = in.depth();
    Set<String> seen = HashSet.newHashSet(16);
    while (in.next() == Event.KEY_NAME) {
      String name = in.text();
      in.next();
      try {
        if (!seen.add(name)) {
          throw new InvalidFieldException("appears twice");
        }
        reader.read(name);
      } catch (InvalidFieldException bad) {
        errors.add(name, bad);
      }
      in.skipTo(depth);
    }
  }

  /// Parses an object of strings, and reports every invalid member.
  public static void readTexts(
      JsonInput in, int max, int maxLength, BiConsumer<String, String> sink) {
    Scalars.expect(in, Event.START_OBJECT, "an object of strings");
    FieldErrors errors = new FieldErrors();
    AtomicInteger count = new AtomicInteger();
    readMembers(
        in,
        errors,
        name -> {
          if (in.event() != Event.VALUE_NULL && count.incrementAndGet() <= max) {
            sink.accept(name, Scalars.text(in, maxLength));
          }
        });
    if (count.get() > max) {
      throw new InvalidFieldException("must have at most " + max + " members");
    }
    errors.throwInside();
  }

  /// Suggests the fields whose names contain `name`, such as `webhook_url` for `url`, or one that
  /// is spelled almost the same. Otherwise lists all fields.
  private String suggestion(String name) {
    List<String> intended = INTENDED_PATHS.get(name);
    if (intended != null && fields.containsKey(intended.getFirst())) {
      return "; did you mean " + String.join(".", intended) + "?";
    }
    String wanted = letters(name);
    TreeSet<String> writable = new TreeSet<>(fields.keySet());
    writable.removeAll(readOnly);
    List<String> near =
        writable.stream()
            .filter(field -> wanted.length() > 2 && letters(field).contains(wanted))
            .toList();
    String misspelled = NearNames.nearest(name, writable);
    if (near.isEmpty() && misspelled != null) {
      near = List.of(misspelled);
    }
    return near.isEmpty()
        ? "; allowed fields: " + String.join(", ", writable)
        : "; did you mean " + String.join(" or ", near) + "?";
  }

  private static String letters(String name) {
    return name.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
  }

  private void readField(JsonInput in, String name, T into) {
    FieldReader<T> reader = fields.get(name);
    if (reader == null) {
      throw new InvalidFieldException(
          readOnly.contains(name) ? READ_ONLY : "is not a known field" + suggestion(name));
    }
    if (in.event() != Event.VALUE_NULL || name.equals(PAYLOAD)) {
      reader.read(in, into);
    }
  }
}
