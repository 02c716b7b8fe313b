package io.scheduleddb.api.schema;

import io.scheduleddb.api.NameSyntax;
import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.RetryOn;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schedule.Exclusions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;

/// The type of a job field. Readers and writers switch over these types: the `web` module for JSON,
/// and [JobSpecCodec] for protobuf.
///
/// @param <T> the Java type of the value
public sealed interface FieldType<T> {
  /// A string of at most `max` characters. If `word` is true, it must not be blank.
  record Text(int max, boolean word) implements FieldType<String> {}

  /// A resource name, such as a job ID or queue name.
  record Name(NameSyntax syntax) implements FieldType<String> {}

  /// A list of distinct resource names.
  record Names(NameSyntax syntax, int max) implements FieldType<List<String>> {}

  /// An enum, written as the lowercase name of a constant.
  ///
  /// @param numbers the protobuf numbers of the constants
  /// @param words the constants that a client may specify
  record Choice<E extends Enum<E>>(ProtoEnums<E> numbers, List<E> words) implements FieldType<E> {
    Choice(ProtoEnums<E> numbers) {
      this(numbers, numbers.constants());
    }
  }

  /// A boolean that is written as a keyword. The components `yes` and `no` are the keywords for
  /// true and false.
  record Flag(String yes, String no) implements FieldType<Boolean> {}

  /// A JSON boolean.
  record Bool() implements FieldType<Boolean> {}

  record Whole(long min, long max) implements FieldType<Long> {}

  record Decimal(int min, int max) implements FieldType<Double> {}

  record Span(Duration min, Duration max) implements FieldType<Duration> {}

  /// An instant. A client may also give a local time in the job's time zone.
  record Moment() implements FieldType<Instant> {}

  /// The time between consecutive executions.
  record Interval() implements FieldType<JobInterval> {}

  /// A job's inline exclusions.
  record Times() implements FieldType<Exclusions> {}

  /// A receiver's URL.
  record Address() implements FieldType<String> {}

  /// An HTTP method.
  record Method() implements FieldType<String> {}

  record Headers() implements FieldType<List<Target.Header>> {}

  record Labels() implements FieldType<Map<String, String>> {}

  /// Any JSON value, as compact text.
  record Json() implements FieldType<String> {}

  /// At most `max` bytes, as padded base64 in the standard alphabet.
  record Bytes(int max) implements FieldType<String> {}

  /// A notification rule.
  ///
  /// @param counts whether the rule can have a failure threshold
  record Notification(boolean counts) implements FieldType<NotificationRule> {}

  /// OAuth 2.0 client credentials.
  record OAuth() implements FieldType<OAuthClient> {}

  /// The failures to retry.
  record Causes() implements FieldType<RetryOn> {}
}
