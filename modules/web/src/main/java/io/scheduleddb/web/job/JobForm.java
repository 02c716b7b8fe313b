package io.scheduleddb.web.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.schema.FieldType;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.Fingerprint;
import io.scheduleddb.web.json.IntervalParser;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.LocalInstants;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.json.TimeParser;
import io.scheduleddb.web.json.TimeValue;
import jakarta.json.stream.JsonParser.Event;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Accumulates the fields of a `POST /jobs` body during parsing.
public final class JobForm {
  final JobValues values = new JobValues();

  /// Whether `type` has a value of the legacy API, whose requests are accepted unchanged.
  boolean legacy;

  /// Errors that apply unless this turns out to be a legacy request.
  final Map<String, InvalidFieldException> deferredErrors = new LinkedHashMap<>();

  /// The time fields. They are kept unresolved, because a local time can't be converted until
  /// `time_zone` has been read.
  private final Map<JobField<?>, TimeValue> times = new HashMap<>();

  private String interval = "";

  /// Null unless it was computed during parsing.
  private @Nullable String fingerprint;

  /// Whether `timeout` is `PT0S`, which responses show for a job with a handler.
  private boolean hasZeroTimeout;

  /// Reads the input's current value into `field`.
  <T> void take(JobField<T> field, JsonInput in) {
    if (field.type() instanceof FieldType.Moment) {
      times.put(field, Scalars.time(in));
      return;
    }
    if (field == JobSchema.TIMEOUT
        && in.event() == Event.VALUE_STRING
        && in.text().equals("PT0S")) {
      hasZeroTimeout = true;
      return;
    }
    if (field == JobSchema.TIMEOUT) {
      refuseLongTimeout(in);
    }
    values.set(field, JobValueReader.read(field.type(), in));
    if (field == JobSchema.MANUAL && !values.get(JobSchema.MANUAL, true)) {
      values.set(JobSchema.MANUAL, null);
    }
    if (field == JobSchema.INTERVAL) {
      interval = in.text();
    }
  }

  /// Points a user who needs more time than a call can take to the fields that allow it.
  private static void refuseLongTimeout(JsonInput in) {
    if (JobSchema.TIMEOUT.type() instanceof FieldType.Span(Duration min, Duration max)
        && in.event() == Event.VALUE_STRING
        && TimeParser.duration(in.text()).compareTo(max) > 0) {
      throw new InvalidFieldException(
          "must be between %s and %s; for longer work, use work_timeout with a handler or with completion: callback"
              .formatted(min, max));
    }
  }

  /// Parses a body. Throws a [io.scheduleddb.api.ProblemException] that lists every invalid field.
  public static JobDraft read(String json, @Nullable String idempotencyKey) {
    JobForm form = new JobForm();
    FieldErrors errors = new FieldErrors();
    try (JsonInput in = new JsonInput(json)) {
      in.next();
      // Only a job with a key or an ID needs a fingerprint. A wrong guess merely costs time.
      if (idempotencyKey != null || json.contains("\"id\"")) {
        form.parseWithFingerprint(in, errors);
      } else {
        JobFields.READER.readBody(in, form, errors);
      }
      in.end();
    }
    return form.draft(json, idempotencyKey, errors);
  }

  /// Parses a request body for the job whose ID, `path`, comes from the URL. The body may omit the
  /// ID.
  ///
  /// @param reader determines whether read-only fields are accepted
  public static JobDraft read(String json, String path, ObjectReader<JobForm> reader) {
    JobForm form = new JobForm();
    FieldErrors errors = new FieldErrors();
    reader.readBody(json, form, errors);
    if (!form.values.get(JobSchema.ID, path).equals(path)) {
      errors.add("/id", "must match the ID in the path; a job's ID can't be changed");
    }
    String asCreate = form.isSet(JobSchema.ID) ? json : withId(json, path);
    form.values.set(JobSchema.ID, path);
    return form.draft(asCreate, null, errors);
  }

  /// Adds the ID to a body, so that it has the fingerprint of a create with the same fields. An ID
  /// has no character that needs escaping.
  private static String withId(String object, String id) {
    return "{\"id\":\"" + id + "\"," + object.substring(object.indexOf('{') + 1);
  }

  /// Parses the input's current value as a job, and computes its fingerprint in the same pass.
  void parseWithFingerprint(JsonInput in, FieldErrors errors) {
    fingerprint = Fingerprint.whileReading(in, () -> JobFields.READER.readBody(in, this, errors));
  }

  /// Builds the draft from the parsed fields. Throws a [io.scheduleddb.api.ProblemException] if
  /// there are errors.
  JobDraft draft(String json, @Nullable String idempotencyKey, FieldErrors errors) {
    checkTogether(errors);
    String zone = values.get(JobSchema.TIME_ZONE);
    LocalInstants instants = new LocalInstants(legacy && zone == null ? "UTC" : zone, errors);
    resolve(JobSchema.TIMESTAMP, instants);
    resolve(JobSchema.ANCHOR, instants);
    resolve(JobSchema.START_DATE, instants);
    values.set(
        JobSchema.LAST_DATE,
        instants.end(JobSchema.LAST_DATE.name(), times.get(JobSchema.LAST_DATE)));
    errors.refuse();
    boolean repeatable = values.get(JobSchema.ID) != null || idempotencyKey != null;
    if (repeatable && fingerprint == null) {
      fingerprint = Fingerprint.of(json);
    }
    return new JobDraft(
        values, repeatable ? fingerprint : null, idempotencyKey, NamespaceName.DEFAULT);
  }

  private void resolve(JobField<Instant> field, LocalInstants instants) {
    values.set(field, instants.at(field.name(), times.get(field)));
  }

  private boolean isSet(JobField<?> field) {
    return values.get(field) != null || times.containsKey(field);
  }

  private void checkTogether(FieldErrors errors) {
    if (legacy) {
      dropInapplicableFields();
    } else {
      deferredErrors.forEach(errors::add);
    }
    new TargetValidator(values, errors).run(hasZeroTimeout);
    if (times.get(JobSchema.TIMESTAMP) instanceof TimeValue.Day) {
      errors.add("/timestamp", "is a date without a time; add one, such as T09:00");
    }
    String zone = values.get(JobSchema.TIME_ZONE);
    if (zone != null && IntervalParser.isAmbiguous(interval, zone)) {
      errors.add(
          "/interval",
          "is ambiguous with time_zone: use hours, such as PT24H, for elapsed time, or"
              + " ISO 8601 days, such as P1D, to keep the time of day");
    }
    checkType(errors);
  }

  private void checkType(FieldErrors errors) {
    if (isSet(JobSchema.AFTER) || isSet(JobSchema.MANUAL)) {
      return; // The scheduler checks the type of these jobs.
    }
    Boolean recurring = values.get(JobSchema.TYPE);
    // With `type: recurring` and a cron expression, `timestamp` is the first scheduled time.
    boolean first = Boolean.TRUE.equals(recurring) && isSet(JobSchema.CRON_EXPRESSION);
    boolean once = (isSet(JobSchema.TIMESTAMP) && !first) || isSet(JobSchema.DELAY);
    boolean repeats =
        isSet(JobSchema.CRON_EXPRESSION)
            || isSet(JobSchema.INTERVAL)
            || isSet(JobSchema.FIXED_DELAY)
            || isSet(JobSchema.RRULE);
    if (!once && !repeats) {
      requireSchedule(errors);
    }
    if (recurring != null && (recurring ? once : repeats)) {
      errors.add(
          "/type",
          recurring
              ? "is recurring, but timestamp and delay are for one-time jobs"
              : "is one_time, but cron_expression, interval, fixed_delay and rrule are for"
                  + " recurring jobs");
    }
  }

  private static void requireSchedule(FieldErrors errors) {
    List<String> names = JobSchema.SCHEDULES.stream().map(JobField::name).toList();
    if (names.stream().noneMatch(errors::hasError)) {
      errors.add(
          "/timestamp", "is missing; a job needs exactly one of " + String.join(", ", names));
    }
  }

  /// The legacy API ignores the fields that don't apply to a one-time job.
  private void dropInapplicableFields() {
    if (!values.get(JobSchema.TYPE, true)) {
      values.set(JobSchema.CRON_EXPRESSION, null);
      times.remove(JobSchema.LAST_DATE);
    }
  }

  /// Builds the draft of a child job, which is due now unless it has a time.
  JobDraft childDraft(FieldErrors errors) {
    Stream.concat(JobSchema.SCHEDULES.stream(), Stream.of(JobSchema.ID, JobSchema.MAX_DELAY))
        .filter(field -> field != JobSchema.TIMESTAMP && field != JobSchema.DELAY && isSet(field))
        .forEach(field ->
            errors.add(
                "/" + field,
                "isn't allowed for a child, which runs once and is identified by its key"));
    if (values.get(JobSchema.LABELS, Map.of()).containsKey(ParentLink.LABEL)) {
      errors.add("/labels/" + ParentLink.LABEL, "is set by the server");
    }
    if (JobSchema.SCHEDULES.stream().noneMatch(this::isSet)) {
      values.set(JobSchema.DELAY, Duration.ZERO);
    }
    return draft("", null, errors);
  }

  /// Reads the job of a test call, which needs no schedule.
  public static JobDraft readForTest(String json) {
    JobForm form = new JobForm();
    FieldErrors errors = new FieldErrors();
    JobFields.READER_IGNORING_READ_ONLY.readBody(json, form, errors);
    if (JobSchema.SCHEDULES.stream().noneMatch(form::isSet)) {
      form.values.set(JobSchema.DELAY, Duration.ZERO);
    }
    return form.draft(json, null, errors);
  }
}
