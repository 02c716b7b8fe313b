package io.scheduleddb.system.effects;

import static io.scheduleddb.system.effects.Jsons.JSON;

import jakarta.json.JsonArray;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// Replaces what no release promises with placeholders: wording, log positions, generated IDs, real
/// time, and the milliseconds that keep simultaneous executions apart. A field's presence and type
/// remain.
final class Normalizer {
  /// The fields and headers whose values are opaque, or depend on real time or the log's length.
  private static final Set<String> OPAQUE =
      Set.of(
          "revision",
          "fence",
          "scheduled-fence",
          "etag",
          "next_cursor",
          "ce-id",
          "content-length",
          "user-agent",
          "webhook-timestamp");

  private static final Pattern SENTENCE = Pattern.compile("[a-z] | [a-z]");
  private static final Pattern LEASE = Pattern.compile("sdbl_[\\w.~-]+");

  /// Matches the IDs of jobs without their own, of notifications, and of error groups.
  private static final Pattern GENERATED_ID =
      Pattern.compile(
          "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|(?<=notice-)\\d[\\w-]+|^\\p{XDigit}{16}$");

  private static final Pattern INSTANT =
      Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{3}Z");
  private static final Pattern EXECUTION_MILLIS = Pattern.compile("(?<=@)\\d{13}");

  private final String program;
  private final String receiverAddress;
  private final String nodeAddress;

  /// @param program the program's text. A sentence that occurs in it is data instead of wording
  Normalizer(String program, String receiverUrl, String nodeUrl) {
    this.program = program;
    this.receiverAddress = receiverUrl.substring("http://".length());
    this.nodeAddress = nodeUrl.substring("http://".length());
  }

  /// Returns the first lease token in `text`.
  static Optional<String> leaseIn(String text) {
    return LEASE.matcher(text).results().findFirst().map(MatchResult::group);
  }

  JsonValue normalize(JsonValue value) {
    return switch (value) {
      case JsonObject object -> object(object);
      case JsonArray array -> array(array);
      case JsonString string -> JSON.createValue(text(string.getString()));
      default -> value;
    };
  }

  private JsonObject object(JsonObject object) {
    JsonObjectBuilder result = JSON.createObjectBuilder();
    new TreeMap<>(object).forEach((name, value) -> result.add(name, field(name, value)));
    return result.build();
  }

  private JsonValue field(String name, JsonValue value) {
    // A call's numeric `timestamp` is in real time, unlike a job's.
    if (OPAQUE.contains(name) || (name.equals("timestamp") && value instanceof JsonNumber)) {
      return type(value);
    }
    return name.endsWith("_ms") && value instanceof JsonNumber millis
        ? JSON.createValue(rounded(millis.longValue()))
        : normalize(value);
  }

  private JsonArray array(JsonArray array) {
    JsonArrayBuilder result = JSON.createArrayBuilder();
    array.forEach(value -> result.add(normalize(value)));
    return result.build();
  }

  private static JsonValue type(JsonValue value) {
    return JSON.createValue("<" + value.getValueType().name().toLowerCase(Locale.ROOT) + ">");
  }

  private String text(String text) {
    if (SENTENCE.matcher(text).find() && !program.contains(text)) {
      return "<text>";
    }
    String result = text.replace(receiverAddress, "<receiver>").replace(nodeAddress, "<node>");
    result = LEASE.matcher(result).replaceAll("<lease>");
    result = GENERATED_ID.matcher(result).replaceAll("<id>");
    result =
        EXECUTION_MILLIS
            .matcher(result)
            .replaceAll(millis -> "" + rounded(Long.parseLong(millis.group())));
    return INSTANT.matcher(result).replaceAll(instant -> rounded(instant.group()));
  }

  /// Rounds to the nearest second, and keeps the format.
  private static String rounded(String instant) {
    Instant second = Instant.ofEpochMilli(rounded(Instant.parse(instant).toEpochMilli()));
    return second.toString().replace("Z", ".000Z");
  }

  private static long rounded(long millis) {
    return Math.floorDiv(millis + 500, 1000) * 1000;
  }
}
