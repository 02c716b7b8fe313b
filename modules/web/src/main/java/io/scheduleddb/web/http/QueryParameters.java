package io.scheduleddb.web.http;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.TimeParser;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A request's query parameters. Parsing is strict: an unknown parameter, a missing value and an
/// unexpected second value are all rejected, because silently ignoring a filter or `dry_run` could
/// cause real calls.
public final class QueryParameters {
  public static final String CONSISTENCY = "consistency";

  /// A wildcard. If an endpoint's set of known parameters contains it, any parameter is accepted
  /// without validation.
  public static final String ANY = "*";

  /// The parameters that may appear without a value, which then means true.
  private static final Set<String> SWITCHES = Set.of("dry_run", "atomic");

  /// Matches a time whose offset had an unencoded plus sign, which was decoded as a space.
  private static final Pattern LOST_PLUS =
      Pattern.compile("(.*\\d\\d:\\d\\d(?::\\d\\d(?:\\.\\d+)?)?) (\\d\\d:?\\d\\d)");

  private final Map<String, List<String>> values = new LinkedHashMap<>();

  /// @param raw the encoded query, without the question mark
  QueryParameters(String raw) {
    if (raw.isEmpty()) {
      return;
    }
    for (String parameter : raw.split("&")) {
      if (!parameter.isEmpty()) {
        int equals = parameter.indexOf('=');
        String name = decoded(equals < 0 ? parameter : parameter.substring(0, equals), "");
        boolean on = equals < 0 && SWITCHES.contains(name);
        String value =
            on ? "true" : equals < 0 ? "" : decoded(parameter.substring(equals + 1), name);
        values.computeIfAbsent(name, _ -> new ArrayList<>()).add(value);
      }
    }
  }

  private static String decoded(String text, String name) {
    try {
      String decoded = URLDecoder.decode(text, StandardCharsets.UTF_8);
      if (decoded.indexOf('\uFFFD') < 0) {
        return decoded;
      }
    } catch (IllegalArgumentException e) {
      // Reported below.
    }
    throw bad(
        name,
        "is not correctly encoded: % and non-ASCII characters must be percent-encoded as UTF-8");
  }

  /// Rejects parameters that aren't in `known` or have no value.
  ///
  /// @param reads whether the request is read-only. If so, an empty `cursor` selects the first
  ///   page, since pagination loops often start with an empty cursor
  void require(Set<String> known, boolean reads) {
    if (values.isEmpty() || known.contains(ANY)) {
      return;
    }
    if (reads) {
      values.remove("cursor", List.of(""));
    }
    FieldErrors errors = new FieldErrors();
    values.forEach((name, given) -> {
      if (!known.contains(name)) {
        String others = known.isEmpty() ? "none" : String.join(", ", new TreeSet<>(known));
        errors.add("?" + name, "is not a known parameter; allowed parameters: " + others);
      } else if (given.contains("")) {
        errors.add("?" + name, "has no value");
      }
    });
    errors.refuse();
  }

  /// Returns the names of the parameters that are present.
  public Set<String> names() {
    return values.keySet();
  }

  public List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  public @Nullable String one(String name) {
    List<String> all = all(name);
    if (all.size() > 1) {
      throw bad(name, "appears twice");
    }
    return all.isEmpty() ? null : all.getFirst();
  }

  /// Parses a set of enum values from a repeated or comma-separated parameter. Returns an empty set
  /// if the parameter is absent.
  public <E extends Enum<E>> Set<E> some(String name, Class<E> type, Function<E, String> word) {
    Map<String, E> words = new LinkedHashMap<>();
    Arrays.stream(type.getEnumConstants()).forEach(each -> words.put(word.apply(each), each));
    Set<E> some = EnumSet.noneOf(type);
    for (String list : all(name)) {
      for (String each : list.split(",", -1)) {
        E value = words.get(each);
        if (value == null) {
          throw bad(name, "must be one or more of " + String.join(", ", words.keySet()));
        }
        some.add(value);
      }
    }
    return some;
  }

  public int count(String name, int defaultValue, int max) {
    String text = one(name);
    if (text == null) {
      return defaultValue;
    }
    boolean digits =
        text.length() < 8 && !text.isEmpty() && text.chars().allMatch(QueryParameters::isDigit);
    int value = digits ? Integer.parseInt(text) : 0;
    if (value < 1 || value > max) {
      throw bad(name, "must be a whole number from 1 to " + max);
    }
    return value;
  }

  public boolean bool(String name) {
    String text = one(name);
    return switch (text == null ? "false" : text.toLowerCase(Locale.ROOT)) {
      case "true", "1" -> true;
      case "false", "0" -> false;
      default -> throw bad(name, "must be true or false");
    };
  }

  /// Returns a time zone name, or null if the parameter is absent. No zone name contains a space,
  /// so a space is read as an unencoded plus sign, as in `Etc/GMT+5`.
  public @Nullable String zone(String name) {
    String text = one(name);
    return text == null ? null : text.replace(' ', '+');
  }

  /// Returns a required instant.
  public Instant instant(String name) {
    Instant instant = maybeInstant(name);
    if (instant == null) {
      throw bad(name, "is required");
    }
    return instant;
  }

  /// Returns an instant, or null if the parameter is absent.
  public @Nullable Instant maybeInstant(String name) {
    String text = one(name);
    try {
      return text == null
          ? null
          : TimeParser.instant(LOST_PLUS.matcher(text).replaceFirst("$1+$2"));
    } catch (InvalidFieldException e) {
      throw bad(name, e.inside().getFirst().detail());
    }
  }

  /// Returns a duration from zero to `max`, or zero if the parameter is absent.
  public Duration duration(String name, Duration max) {
    String text = one(name);
    try {
      Duration duration = text == null ? Duration.ZERO : TimeParser.duration(text);
      if (duration.isNegative() || duration.compareTo(max) > 0) {
        throw bad(name, "must be between 0s and " + max.toSeconds() + "s");
      }
      return duration;
    } catch (InvalidFieldException e) {
      throw bad(name, e.inside().getFirst().detail());
    }
  }

  public Consistency consistency() {
    String text = one(CONSISTENCY);
    return switch (text == null ? "linearizable" : text) {
      case "linearizable" -> Consistency.LINEARIZABLE;
      case "leader" -> Consistency.LEADER;
      case "local" -> Consistency.LOCAL;
      default -> throw bad(CONSISTENCY, "must be linearizable, leader or local");
    };
  }

  public static ProblemException bad(String name, String detail) {
    return new ProblemException(Problem.field("?" + name, detail));
  }

  private static boolean isDigit(int c) {
    return c >= '0' && c <= '9';
  }
}
