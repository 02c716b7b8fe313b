package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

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
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The parsed body of `PUT /queues/{name}`.
public final class QueueFields {
  private static final Duration MAX_RATE_PERIOD = Duration.ofDays(7);

  public static final Map<String, FieldReader<QueueFields>> TABLE =
      Map.of(
          "on_failure",
          field(in -> NotificationFields.read(in, true), (f, v) -> f.onFailure = v),
          "on_success",
          field(in -> NotificationFields.read(in, false), (f, v) -> f.onSuccess = v),
          "rate",
          field(QueueFields::rate, (f, v) -> f.rate = v),
          "concurrency",
          field(QueueFields::concurrency, (f, v) -> f.concurrency = v),
          "key_concurrency",
          field(QueueFields::concurrency, (f, v) -> f.keyConcurrency = v),
          "paused",
          field(Scalars::bool, (f, v) -> f.paused = v),
          "signing_secret",
          field(Scalars::name, (f, v) -> f.signingSecret = v),
          "oauth2",
          field(in -> OAuthFields.read(in, true), (f, v) -> f.oauth = v),
          "name",
          field(Scalars::name, (f, v) -> f.name = v));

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
          "reason");

  private static final ObjectReader<QueueFields> READER =
      new ObjectReader<>(TABLE, SHOWN).ignoringReadOnly();

  private static final Map<String, FieldReader<RateFields>> RATE_TABLE =
      Map.of(
          "starts",
          field(in -> (int) Scalars.integer(in, 1, 1_000_000), (f, v) -> f.starts = v),
          "per",
          field(
              in -> Scalars.duration(in, Duration.ofSeconds(1), MAX_RATE_PERIOD),
              (f, v) -> f.per = v));

  private @Nullable String name;
  private @Nullable Rate rate;
  private int concurrency;
  private int keyConcurrency = 1;
  private @Nullable String signingSecret;
  private @Nullable OAuthClient oauth;
  private @Nullable NotificationRule onFailure;
  private @Nullable NotificationRule onSuccess;

  /// Whether to pause the queue; null if the request doesn't say.
  public @Nullable Boolean paused;

  private static final class RateFields {
    private int starts;
    private @Nullable Duration per;
  }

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

  public Queue queue(String name) {
    return new Queue(
        name,
        rate,
        concurrency,
        keyConcurrency,
        false,
        null,
        signingSecret,
        JobNotifications.of(onFailure, onSuccess),
        oauth);
  }

  static Rate rate(JsonInput in) {
    Scalars.expect(in, Event.START_OBJECT, "an object");
    RateFields fields = new RateFields();
    new ObjectReader<>(RATE_TABLE, Set.of()).readInside(in, fields);
    if (fields.starts == 0 || fields.per == null) {
      throw new InvalidFieldException("must have starts and per");
    }
    return new Rate(fields.starts, fields.per);
  }

  private static int concurrency(JsonInput in) {
    return (int) Scalars.integer(in, 1, Queue.MAX_CONCURRENCY);
  }
}
