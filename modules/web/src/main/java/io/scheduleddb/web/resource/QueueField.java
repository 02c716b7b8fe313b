package io.scheduleddb.web.resource;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A queue setting, as defined in [QueueSchema].
///
/// @param getter returns the value for a response, or null to omit the field
/// @param <T> the Java type of the value
public record QueueField<T>(
    String name,
    Type<T> type,
    Function<Queue, @Nullable T> getter,
    BiConsumer<Queue.Changes, T> setter,
    String description) {

  /// How a value is parsed, written and documented.
  ///
  /// @param request the members of its OpenAPI schema in a request
  /// @param response the same in a response, which leaves out the limits that may change
  public record Type<T>(
      Function<JsonInput, T> reader, Writer<T> writer, String request, String response) {}

  /// Writes a member of a JSON object.
  @FunctionalInterface
  public interface Writer<T> {
    void write(String name, T value, JsonBuffer out);
  }

  private static final String STRING = "type: string";
  private static final String INTEGER = "type: integer, format: int32";
  private static final String BY_KEY =
      "type: object, additionalProperties: {$ref: '#/components/schemas/KeyOverride'}";

  static final Type<Boolean> BOOLEAN =
      new Type<>(
          Scalars::bool,
          (name, value, out) -> out.name(name).bool(value),
          "type: boolean",
          "type: boolean");

  static final Type<String> NAME =
      new Type<>(
          Scalars::name,
          (name, value, out) -> out.name(name).text(value),
          STRING + ", pattern: '^[A-Za-z0-9._~-]{1,128}$'",
          STRING);

  static final Type<Queue.Rate> RATE =
      object("QueueRate", RateFields::readWithBurst, RateFields::write);

  static final Type<OAuthClient> OAUTH =
      object("OAuth2Credentials", in -> OAuthFields.read(in, true), OAuthFields::write);

  static final Type<KeyOverrides> KEY_OVERRIDES =
      new Type<>(KeyOverrideFields::read, KeyOverrideFields::write, BY_KEY, BY_KEY);

  static Type<Integer> integer(int min, int max) {
    return integer(min, max, in -> (int) Scalars.integer(in, min, max));
  }

  static Type<Integer> integer(int min, int max, Function<JsonInput, Integer> reader) {
    return new Type<>(
        reader,
        (name, value, out) -> out.name(name).number(value),
        INTEGER + ", minimum: " + min + ", maximum: " + max,
        INTEGER);
  }

  static Type<Duration> duration(Duration min, Duration max) {
    return new Type<>(
        in -> Scalars.duration(in, min, max),
        (name, value, out) -> out.name(name).text(value.toString()),
        STRING + ", example: 1h",
        STRING);
  }

  /// Returns the type of a choice between two words.
  static Type<Boolean> choice(String no, String yes) {
    Map<String, Boolean> words = new TreeMap<>(Map.of(no, false, yes, true));
    return new Type<>(
        in -> Scalars.choice(in, words),
        (name, value, out) -> out.name(name).text(value ? yes : no),
        STRING + ", enum: [" + no + ", " + yes + "]",
        STRING);
  }

  static Type<NotificationRule> notification(boolean forFailures) {
    return object(
        "NoticeRule",
        in -> NotificationFields.read(in, forFailures),
        (name, rule, out) -> NotificationFields.write(name, rule, forFailures, out));
  }

  private static <T> Type<T> object(
      String schema, Function<JsonInput, T> reader, Writer<T> writer) {
    String reference = "$ref: '#/components/schemas/" + schema + "'";
    return new Type<>(reader, writer, reference, reference);
  }

  /// Parses the input's current value, and returns its assignment.
  Consumer<Queue.Changes> read(JsonInput in) {
    T value = type.reader().apply(in);
    return changes -> setter.accept(changes, value);
  }

  void write(Queue queue, JsonBuffer out) {
    T value = getter.apply(queue);
    if (value != null) {
      type.writer().write(name, value, out);
    }
  }
}
