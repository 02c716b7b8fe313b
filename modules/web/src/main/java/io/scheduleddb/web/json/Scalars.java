package io.scheduleddb.web.json;

import io.scheduleddb.api.NameSyntax;
import io.scheduleddb.api.ResourceName;
import io.scheduleddb.api.Surrogates;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import jakarta.json.stream.JsonParser.Event;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;

/// Parses single JSON values.
public final class Scalars {
  private Scalars() {}

  /// Returns a reader that parses a value with `take` and stores it with `set`.
  public static <T, V> FieldReader<T> field(Function<JsonInput, V> take, BiConsumer<T, V> set) {
    return (in, into) -> set.accept(into, take.apply(in));
  }

  /// Parses a string of at most `max` characters, without NUL or unpaired surrogates.
  public static String text(JsonInput in, int max) {
    expect(in, Event.VALUE_STRING, "a string");
    String text = in.text();
    if (text.length() > max) {
      throw new InvalidFieldException(
          "must be at most " + max + " characters long, not " + text.length());
    }
    if (text.indexOf(0) >= 0 || Surrogates.anyAlone(text)) {
      throw new InvalidFieldException("contains a NUL character or an unpaired surrogate");
    }
    return text;
  }

  /// Like [#text], but rejects a blank string.
  public static String word(JsonInput in, int max) {
    String text = text(in, max);
    if (text.isBlank()) {
      throw new InvalidFieldException("must not be empty");
    }
    return text;
  }

  /// Parses a [ResourceName], such as a queue name.
  public static String name(JsonInput in) {
    return name(in, NameSyntax.RESOURCE);
  }

  /// Parses a job ID or handler name.
  public static String jobName(JsonInput in) {
    return name(in, NameSyntax.JOB);
  }

  public static String name(JsonInput in, NameSyntax syntax) {
    String name = text(in, ResourceName.MAX_LENGTH);
    if (!syntax.allows(name)) {
      throw new InvalidFieldException("must match " + syntax.pattern());
    }
    return name;
  }

  /// Parses an array of at most `max` elements, and reports all invalid elements together.
  public static <V> List<V> list(JsonInput in, int max, Function<JsonInput, V> element) {
    expect(in, Event.START_ARRAY, "an array");
    int depth = in.depth();
    FieldErrors errors = new FieldErrors();
    List<V> all = new ArrayList<>();
    for (int i = 0; in.next() != Event.END_ARRAY; i++) {
      if (i == max) {
        throw new InvalidFieldException("must have at most " + max + " elements");
      }
      try {
        all.add(element.apply(in));
      } catch (InvalidFieldException bad) {
        errors.add(String.valueOf(i), bad);
      }
      in.skipTo(depth);
    }
    errors.throwInside();
    return all;
  }

  /// Parses one of the keys of `values` and returns its value.
  public static <V> V choice(JsonInput in, Map<String, V> values) {
    String text = text(in, 1024);
    for (Map.Entry<String, V> word : values.entrySet()) {
      if (folded(word.getKey()).equals(folded(text.strip()))) {
        return word.getValue();
      }
    }
    throw new InvalidFieldException("must be one of " + String.join(", ", values.keySet()));
  }

  /// Normalizes case and separators, so that `FIRE_ALL`, `fire-all` and `FireAll` are equal.
  private static String folded(String word) {
    return word.toLowerCase(Locale.ROOT).replace("_", "").replace("-", "");
  }

  /// Parses a number exactly. It may be quoted.
  private static BigDecimal number(JsonInput in) {
    boolean quoted = in.event() == Event.VALUE_STRING;
    if (!quoted && in.event() != Event.VALUE_NUMBER) {
      throw wrongType("a number");
    }
    String text = in.text();
    try {
      return new BigDecimal(text.length() > 40 ? "" : text);
    } catch (NumberFormatException e) {
      throw wrongType(quoted ? "a number" : "a number of at most 40 characters");
    }
  }

  /// Parses an integer within bounds. `5.0` counts as an integer.
  public static long integer(JsonInput in, long min, long max) {
    BigDecimal number = number(in);
    try {
      long value = number.longValueExact();
      if (value >= min && value <= max) {
        return value;
      }
    } catch (ArithmeticException e) {
      // Too large or not an integer; reported below.
    }
    throw new InvalidFieldException("must be a whole number from " + min + " to " + max);
  }

  /// Parses a number within bounds.
  public static double decimal(JsonInput in, int min, int max) {
    double value = number(in).doubleValue();
    if (!(value >= min && value <= max)) {
      throw new InvalidFieldException("must be a number from " + min + " to " + max);
    }
    return value;
  }

  public static boolean bool(JsonInput in) {
    String text = in.event() == Event.VALUE_STRING ? in.text() : "";
    if (in.event() == Event.VALUE_TRUE || text.equalsIgnoreCase("true")) {
      return true;
    }
    if (in.event() == Event.VALUE_FALSE || text.equalsIgnoreCase("false")) {
      return false;
    }
    throw wrongType("true or false");
  }

  public static Instant instant(JsonInput in) {
    return TimeParser.exact(time(in));
  }

  /// Parses an instant, or a local time whose zone is in another field.
  public static TimeValue time(JsonInput in) {
    return switch (in.event()) {
      case VALUE_STRING -> TimeParser.time(in.text());
      case VALUE_NUMBER -> new TimeValue.Exact(TimeParser.epochSeconds(in.text()));
      case START_ARRAY ->
          TimeParser.local(list(in, 7, part -> (int) integer(part, 0, 999_999_999)));
      default -> throw wrongType("an RFC 3339 date-time, or seconds since 1970");
    };
  }

  /// Parses a duration within bounds.
  public static Duration duration(JsonInput in, Duration min, Duration max) {
    expect(in, Event.VALUE_STRING, "a duration: a string such as PT30S or 30s");
    Duration duration = TimeParser.duration(in.text());
    if (duration.compareTo(min) < 0 || duration.compareTo(max) > 0) {
      throw new InvalidFieldException("must be between " + min + " and " + max);
    }
    return duration;
  }

  public static void expect(JsonInput in, Event event, String what) {
    if (in.event() != event) {
      throw wrongType(what);
    }
  }

  public static InvalidFieldException wrongType(String what) {
    return new InvalidFieldException("must be " + what);
  }

  /// Returns the API name of an enum constant.
  public static String word(Enum<?> policy) {
    return policy.name().toLowerCase(Locale.ROOT);
  }
}
