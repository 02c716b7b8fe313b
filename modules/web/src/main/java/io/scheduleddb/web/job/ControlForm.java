package io.scheduleddb.web.job;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.DurationParser;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.RedeliveryOptions;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.OutboxKey;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The parsed body of a request that controls a job or queue, such as pause or trigger. Each
/// request accepts a subset of the fields, and the body is optional.
public final class ControlForm {
  static final int MAX_REASON = 500;
  private static final int MAX_KEYS = 1_000;

  private static final Duration MAX_PAUSE = Duration.ofDays(3650);

  static final Map<String, FieldReader<ControlForm>> TABLE =
      Map.ofEntries(
          Map.entry(
              "reason", field(in -> Scalars.text(in, MAX_REASON), (form, v) -> form.reason = v)),
          Map.entry(
              "overlap_policy",
              field(
                  in -> JobValueReader.read(JobSchema.OVERLAP_POLICY.type(), in),
                  (form, v) -> form.overlap = v)),
          Map.entry("from", field(Scalars::instant, (form, v) -> form.from = v)),
          Map.entry("to", field(Scalars::instant, (form, v) -> form.to = v)),
          Map.entry("until", ControlForm::readUntil),
          Map.entry(
              "misfire_policy",
              field(
                  in -> JobValueReader.read(JobSchema.MISFIRE_POLICY.type(), in),
                  (form, v) -> form.misfire = v)),
          Map.entry(
              "payload",
              field(
                  in -> JobValueReader.read(JobSchema.PAYLOAD.type(), in),
                  (form, v) -> form.payload = v)),
          Map.entry("include_completed", field(Scalars::bool, (form, v) -> form.completed = v)),
          Map.entry("include_dependents", field(Scalars::bool, (form, v) -> form.dependents = v)),
          Map.entry(
              "idempotency_keys",
              field(
                  in -> Scalars.list(in, MAX_KEYS, ControlForm::outboxKey),
                  (form, v) -> form.keys = v)),
          Map.entry("hold_retries", field(Scalars::bool, (form, v) -> form.holdsRetries = v)),
          Map.entry("resume", field(Scalars::bool, (form, v) -> form.resume = v)),
          Map.entry("restart", field(Scalars::bool, (form, v) -> form.restart = v)),
          Map.entry("failed_children", field(Scalars::bool, (form, v) -> form.failedChildren = v)));

  public @Nullable String reason;
  public @Nullable Overlap overlap;
  public @Nullable String payload;
  public @Nullable Instant from;
  public @Nullable Instant to;
  public @Nullable List<String> keys;
  public boolean completed;
  public boolean dependents;
  public boolean resume;
  public boolean holdsRetries = true;
  private boolean restart;
  private boolean failedChildren;
  public @Nullable Misfire misfire;
  public @Nullable Instant until;

  /// The value of `until` if it was given as a duration from now.
  public @Nullable Duration span;

  private static String outboxKey(JsonInput in) {
    String key = Scalars.text(in, 255);
    if (OutboxKey.parse(key) == null || key.contains("\"")) {
      throw new InvalidFieldException(
          "must be \"%s\" and 25 lowercase hexadecimal digits, but is \"%s\""
              .formatted(IdempotencyKey.OUTBOX_PREFIX, key));
    }
    return key;
  }

  private static void readUntil(JsonInput in, ControlForm form) {
    // "18:00:00" could also be a time of day, so it isn't read as a duration.
    boolean timed = in.event() == Event.VALUE_STRING && in.text().indexOf(':') < 0;
    if (timed && DurationParser.parse(in.text()) != null) {
      form.span = Scalars.duration(in, Duration.ofMillis(1), MAX_PAUSE);
    } else {
      form.until = Scalars.instant(in);
    }
  }

  /// Returns the options of a redelivery, or throws if they contradict each other.
  public RedeliveryOptions redelivery() {
    if (restart && (resume || failedChildren)) {
      throw new ProblemException(
          Problem.field(
              "/restart",
              "can't be true together with " + (resume ? "resume" : "failed_children")));
    }
    return new RedeliveryOptions(
        reason,
        resume,
        dependents,
        restart
            ? RedeliveryOptions.Steps.RESTART
            : failedChildren
                ? RedeliveryOptions.Steps.REDELIVER_CHILDREN
                : RedeliveryOptions.Steps.KEEP);
  }

  /// Parses a body that may contain only the given fields.
  public static ControlForm read(String body, String... fields) {
    ControlForm form = new ControlForm();
    if (body.isEmpty()) {
      return form;
    }
    Map<String, FieldReader<ControlForm>> known = new TreeMap<>(TABLE);
    known.keySet().retainAll(Set.of(fields));
    FieldErrors errors = new FieldErrors();
    new ObjectReader<>(known, Set.of()).readBody(body, form, errors);
    errors.refuse();
    return form;
  }
}
