package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.web.json.CompactJson;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// One report on a lease: the parsed body of a request to `/leases/{token}/…`, or an element of
/// `POST /leases/batch`.
public final class ReportForm {
  private static final int MAX_REPORTS = 1_000;
  private static final Duration MAX_DELAY = Duration.ofDays(30);

  /// The kinds of report, with the fields that each accepts.
  public enum Kind {
    HEARTBEAT("progress message checkpoint"),
    COMPLETE("result"),
    FAIL("error final shutdown rate_limited retry_after result checkpoint"),
    RELEASE("delay checkpoint");

    private final String fields;

    Kind(String fields) {
      this.fields = fields;
    }

    private boolean accepts(String field) {
      return (" " + fields + " ").contains(" " + field + " ");
    }
  }

  private static final Map<String, Kind> KINDS = new LinkedHashMap<>();
  private static final Map<Kind, ObjectReader<ReportForm>> READERS = new HashMap<>();
  private static final ObjectReader<ReportForm> ELEMENT;

  private static final Map<String, FieldReader<ReportForm>> TABLE =
      Map.of(
          "progress",
          field(in -> Scalars.decimal(in, 0, 1), (form, v) -> form.progress = v),
          "message",
          field(ReportForm::message, (form, v) -> form.message = v),
          "checkpoint",
          field(ReportForm::checkpoint, (form, v) -> form.checkpoint = v),
          "result",
          field(in -> LeaseTokenMask.mask(CompactJson.copy(in)), ReportForm::setResult),
          "error",
          field(in -> cut(output(in)), (form, v) -> form.error = v),
          "final",
          field(Scalars::bool, (form, v) -> form.isFinal = v),
          "shutdown",
          field(Scalars::bool, (form, v) -> form.isShutdown = v),
          "rate_limited",
          field(Scalars::bool, (form, v) -> form.isRateLimited = v),
          "retry_after",
          field(ReportForm::delay, (form, v) -> form.retryAfter = v),
          "delay",
          field(ReportForm::delay, (form, v) -> form.delay = v));

  static {
    for (Kind kind : Kind.values()) {
      Map<String, FieldReader<ReportForm>> own = new HashMap<>(TABLE);
      own.keySet().removeIf(name -> !kind.accepts(name));
      KINDS.put(Scalars.word(kind), kind);
      READERS.put(kind, new ObjectReader<>(own, Set.of()));
    }
    Map<String, FieldReader<ReportForm>> all = new HashMap<>();
    TABLE.forEach((name, reader) ->
        all.put(
            name,
            (in, form) -> {
              form.given.add(name);
              reader.read(in, form);
            }));
    all.put("token", field(in -> Scalars.word(in, 2_048), (form, v) -> form.token = v));
    all.put("action", field(in -> Scalars.choice(in, KINDS), (form, v) -> form.kind = v));
    ELEMENT = new ObjectReader<>(all, Set.of());
  }

  private final List<String> given = new ArrayList<>(0);
  private @Nullable String token;
  private @Nullable Kind kind;
  private @Nullable Double progress;
  private @Nullable String message;
  private @Nullable String checkpoint;
  private @Nullable String result;
  private boolean resultTruncated;
  private @Nullable String error;
  private boolean isFinal;
  private boolean isShutdown;
  private boolean isRateLimited;
  private @Nullable Duration retryAfter;
  private Duration delay = Duration.ZERO;
  private @Nullable Problem problem;

  private ReportForm() {}

  /// Parses the body of a single report, which may be empty.
  public static ReportForm read(String token, Kind kind, String body) {
    ReportForm form = new ReportForm();
    form.token = token;
    form.kind = kind;
    if (!body.isEmpty()) {
      FieldErrors errors = new FieldErrors();
      Objects.requireNonNull(READERS.get(kind)).readBody(body, form, errors);
      form.checkRateLimit(errors);
      errors.refuse();
    }
    return form;
  }

  /// Parses a batch. An invalid report has a [#problem] and doesn't affect the others.
  public static List<ReportForm> readBatch(String body) {
    List<ReportForm> reports = new ArrayList<>();
    FieldErrors errors = new FieldErrors();
    FieldReader<List<ReportForm>> list =
        (in, into) -> into.addAll(Scalars.list(in, MAX_REPORTS, ReportForm::readElement));
    new ObjectReader<>(Map.of("reports", list), Set.of()).readBody(body, reports, errors);
    if (reports.isEmpty() && !errors.hasError("reports")) {
      errors.add("/reports", "must have at least one report");
    }
    errors.refuse();
    return reports;
  }

  private static ReportForm readElement(JsonInput in) {
    ReportForm form = new ReportForm();
    FieldErrors errors = new FieldErrors();
    try {
      Scalars.expect(in, Event.START_OBJECT, "an object");
      ELEMENT.readInside(in, form);
      form.checkElement(errors);
    } catch (InvalidFieldException bad) {
      bad.inside().forEach(each -> errors.add(each.pointer(), each.detail()));
    }
    form.problem = errors.problem();
    return form;
  }

  private void checkRateLimit(FieldErrors errors) {
    if (isRateLimited && (isFinal || isShutdown)) {
      errors.add(
          "/rate_limited", "can't be true together with " + (isFinal ? "final" : "shutdown"));
    } else if (isRateLimited && retryAfter == null && !errors.hasError("retry_after")) {
      errors.add("/retry_after", "is required with rate_limited, as a duration such as 30s");
    }
  }

  private void checkElement(FieldErrors errors) {
    checkRateLimit(errors);
    errors.require("token", token);
    errors.require("action", kind);
    for (String name : given) {
      if (kind != null && !kind.accepts(name)) {
        errors.add("/" + name, "is not a field of the action " + Scalars.word(kind));
      }
    }
  }

  private static Duration delay(JsonInput in) {
    return Scalars.duration(in, Duration.ZERO, MAX_DELAY);
  }

  private static String checkpoint(JsonInput in) {
    String json = CompactJson.copy(in);
    int bytes = json.getBytes(StandardCharsets.UTF_8).length;
    if (bytes > LeaseReport.MAX_CHECKPOINT_BYTES) {
      throw new InvalidFieldException(
          "must be at most %d bytes of JSON, not %d"
              .formatted(LeaseReport.MAX_CHECKPOINT_BYTES, bytes));
    }
    return json;
  }

  private static String message(JsonInput in) {
    String text = output(in);
    if (text.length() > LeaseReport.MAX_MESSAGE_LENGTH) {
      throw new InvalidFieldException(
          "must be at most %d characters long, not %d"
              .formatted(LeaseReport.MAX_MESSAGE_LENGTH, text.length()));
    }
    return text;
  }

  /// Reads text that may be a program's output. NUL and unpaired surrogates are replaced instead of
  /// rejected, because they must not prevent a report.
  private static String output(JsonInput in) {
    Scalars.expect(in, Event.VALUE_STRING, "a string");
    byte[] utf8 = in.text().replace('\0', '?').getBytes(StandardCharsets.UTF_8);
    return LeaseTokenMask.mask(new String(utf8, StandardCharsets.UTF_8));
  }

  private void setResult(String json) {
    result = cut(json);
    resultTruncated = result.length() < json.length();
  }

  /// Returns the whole characters that fit the size of a stored result.
  private static String cut(String text) {
    if (text.length() <= LeaseReport.MAX_RESULT_BYTES / 3) {
      return text;
    }
    CharBuffer chars = CharBuffer.wrap(text);
    StandardCharsets.UTF_8
        .newEncoder()
        .encode(chars, ByteBuffer.allocate(LeaseReport.MAX_RESULT_BYTES), true);
    return text.substring(0, chars.position());
  }

  /// Returns why an element of a batch is invalid, or null if it is valid.
  public @Nullable Problem problem() {
    return problem;
  }

  public boolean isResultTruncated() {
    return resultTruncated;
  }

  /// Returns the report, which must be valid.
  public LeaseReport report() {
    return new LeaseReport(
        Objects.requireNonNull(token),
        switch (Objects.requireNonNull(kind)) {
          case HEARTBEAT -> new LeaseReport.Heartbeat(progress, message, checkpoint);
          case COMPLETE -> new LeaseReport.Complete(result);
          case FAIL ->
              new LeaseReport.Fail(
                  error, isFinal, retryAfter, result, checkpoint, isShutdown, isRateLimited);
          case RELEASE -> new LeaseReport.Release(delay, checkpoint);
        });
  }
}
