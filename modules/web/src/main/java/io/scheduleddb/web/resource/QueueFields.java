package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Queue.Rate;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The parsed body of `PUT /queues/{name}`.
public final class QueueFields {
  private static final Duration MAX_KEEP_COMPLETED = Duration.ofDays(3_650);
  private static final Map<String, Boolean> IS_FAIR =
      new TreeMap<>(Map.of("oldest", false, "fair", true));

  private static final String KEY_CONCURRENCY_RANGE =
      "must be a whole number from 1 to "
          + Queue.MAX_CONCURRENCY
          + ", or 0 (no limit) with order: fair";

  public static final Map<String, FieldReader<QueueFields>> TABLE =
      Map.ofEntries(
          Map.entry(
              "on_failure",
              field(in -> NotificationFields.read(in, true), (f, v) -> f.onFailure = v)),
          Map.entry(
              "on_success",
              field(in -> NotificationFields.read(in, false), (f, v) -> f.onSuccess = v)),
          Map.entry("rate", field(RateFields::readWithBurst, (f, v) -> f.rate = v)),
          Map.entry(
              "concurrency",
              field(
                  in -> (int) Scalars.integer(in, 1, Queue.MAX_CONCURRENCY),
                  (f, v) -> f.concurrency = v)),
          Map.entry("order", field(in -> Scalars.choice(in, IS_FAIR), (f, v) -> f.isFair = v)),
          Map.entry("strict_priority", field(Scalars::bool, (f, v) -> f.strictPriority = v)),
          Map.entry(
              "key_concurrency",
              field(QueueFields::keyConcurrency, (f, v) -> f.keyConcurrency = v)),
          Map.entry("key_rate", field(RateFields::readWithBurst, (f, v) -> f.keyRate = v)),
          Map.entry(
              "keep_completed",
              field(
                  in -> Scalars.duration(in, Duration.ofMinutes(1), MAX_KEEP_COMPLETED),
                  (f, v) -> f.keepCompleted = v)),
          Map.entry("paused", field(Scalars::bool, (f, v) -> f.paused = v)),
          Map.entry("signing_secret", field(Scalars::name, (f, v) -> f.signingSecret = v)),
          Map.entry("oauth2", field(in -> OAuthFields.read(in, true), (f, v) -> f.oauth = v)),
          Map.entry("name", field(Scalars::name, (f, v) -> f.name = v)));

  /// The read-only fields, which appear only in responses.
  static final Set<String> SHOWN =
      Set.of(
          "namespace",
          "waiting",
          "waiting_since",
          "held_until",
          "in_flight",
          "leased",
          "workers",
          "handlers",
          "obstacles",
          "reason");

  private static final ObjectReader<QueueFields> READER =
      new ObjectReader<>(TABLE, SHOWN).ignoringReadOnly();

  private @Nullable String name;
  private @Nullable Rate rate;
  private int concurrency;
  private boolean isFair;
  private boolean strictPriority;
  private @Nullable Integer keyConcurrency;
  private @Nullable Rate keyRate;
  private @Nullable Duration keepCompleted;
  private @Nullable String signingSecret;
  private @Nullable OAuthClient oauth;
  private @Nullable NotificationRule onFailure;
  private @Nullable NotificationRule onSuccess;

  /// Whether to pause the queue; null if the request doesn't say.
  public @Nullable Boolean paused;

  /// Parses the body for the queue named `path`.
  public static QueueFields read(String json, String path) {
    QueueFields fields = new QueueFields();
    FieldErrors errors = new FieldErrors();
    READER.readBody(json, fields, errors);
    if (fields.name != null && !fields.name.equals(path)) {
      errors.add("/name", "must match the name in the path");
    }
    errors.refuse();
    return fields;
  }

  /// Parses queue settings that are nested in another body.
  public static QueueFields readInside(JsonInput in) {
    Scalars.expect(in, Event.START_OBJECT, "an object");
    QueueFields fields = new QueueFields();
    READER.readInside(in, fields);
    return fields;
  }

  /// Returns the settings, and throws if they conflict.
  public Queue queue(String name) {
    int keyLimit = Objects.requireNonNullElse(keyConcurrency, isFair ? 0 : 1);
    if (keyLimit == 0 && !isFair) {
      throw new ProblemException(Problem.field("/key_concurrency", KEY_CONCURRENCY_RANGE));
    }
    return new Queue(
        name,
        rate,
        concurrency,
        keyLimit,
        false,
        null,
        signingSecret,
        JobNotifications.of(onFailure, onSuccess),
        oauth,
        new Queue.Order(isFair, strictPriority),
        keyRate,
        keepCompleted);
  }

  private static int keyConcurrency(JsonInput in) {
    try {
      return (int) Scalars.integer(in, 0, Queue.MAX_CONCURRENCY);
    } catch (InvalidFieldException _) {
      throw new InvalidFieldException(KEY_CONCURRENCY_RANGE);
    }
  }
}
