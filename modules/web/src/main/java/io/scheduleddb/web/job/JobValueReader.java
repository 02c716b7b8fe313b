package io.scheduleddb.web.job;

import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schema.FieldType;
import io.scheduleddb.web.json.IntervalParser;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.resource.ExclusionFields;
import io.scheduleddb.web.resource.LabelFields;
import io.scheduleddb.web.resource.NotificationFields;
import io.scheduleddb.web.resource.OAuthFields;
import io.scheduleddb.web.resource.UrlField;
import jakarta.json.stream.JsonParser.Event;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Parses the value of a job field according to its type.
final class JobValueReader {
  private JobValueReader() {}

  /// Throws [InvalidFieldException] if the value is invalid.
  @SuppressWarnings("unchecked") // each case returns its type's value class
  static <T> T read(FieldType<T> type, JsonInput in) {
    return (T) value(type, in);
  }

  private static Object value(FieldType<?> type, JsonInput in) {
    return switch (type) {
      case FieldType.Text(int max, boolean word) ->
          word ? Scalars.word(in, max) : Scalars.text(in, max);
      case FieldType.Name(var syntax) -> Scalars.name(in, syntax);
      case FieldType.Names(var syntax, int max) ->
          Scalars.list(in, max, each -> Scalars.name(each, syntax));
      case FieldType.Choice<?> choice -> Scalars.choice(in, words(choice.words()));
      case FieldType.Flag flag -> flag(flag, in);
      case FieldType.Bool _ -> Scalars.bool(in);
      case FieldType.Whole(long min, long max) -> Scalars.integer(in, min, max);
      case FieldType.Decimal(int min, int max) -> Scalars.decimal(in, min, max);
      case FieldType.Span(var min, var max) -> Scalars.duration(in, min, max);
      case FieldType.Moment _ -> Scalars.instant(in);
      case FieldType.Interval _ -> {
        Scalars.expect(in, Event.VALUE_STRING, "a duration: a string such as PT15M or 15m");
        yield IntervalParser.parse(Scalars.word(in, 64));
      }
      case FieldType.Times _ -> ExclusionFields.read(in).in(Exclusions.JOB_ZONE);
      case FieldType.Address _ -> UrlField.read(in);
      case FieldType.Method _ -> CallFields.method(in);
      case FieldType.Headers _ -> CallFields.headers(in);
      case FieldType.Labels _ -> LabelFields.read(in);
      case FieldType.Json _ -> CallFields.payload(in);
      case FieldType.Bytes(int max) -> Base64Field.read(in, max);
      case FieldType.Causes _ -> RetryOnParser.read(in);
      case FieldType.OAuth _ -> OAuthFields.read(in, false);
      case FieldType.Notification(boolean counts) -> NotificationFields.read(in, counts);
    };
  }

  private static <E extends Enum<E>> Map<String, E> words(List<E> constants) {
    Map<String, E> words = new LinkedHashMap<>();
    constants.forEach(each -> words.put(Scalars.word(each), each));
    return words;
  }

  /// Accepts the flag's two keywords, or a boolean with or without quotes.
  private static boolean flag(FieldType.Flag flag, JsonInput in) {
    if (in.event() == Event.VALUE_TRUE || in.event() == Event.VALUE_FALSE) {
      return Scalars.bool(in);
    }
    if (in.event() != Event.VALUE_STRING) {
      throw Scalars.wrongType("true, false, \"%s\" or \"%s\"".formatted(flag.yes(), flag.no()));
    }
    Map<String, Boolean> words = new LinkedHashMap<>();
    words.put(flag.yes(), true);
    words.put(flag.no(), false);
    words.put("true", true);
    words.put("false", false);
    return Scalars.choice(in, words);
  }
}
