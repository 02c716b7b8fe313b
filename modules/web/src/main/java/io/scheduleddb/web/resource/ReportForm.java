package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.Abbreviation;
import io.scheduleddb.api.DiagnosticText;
import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.step.StepLimits;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.web.json.CompactJson;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.InvalidFieldException;
import io.scheduleddb.web.json.JsonInput;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import jakarta.json.stream.JsonParser.Event;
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
    HEARTBEAT("progress message checkpoint log stack_trace"),
    COMPLETE("result result_truncated log"),
    FAIL(
        "error final shutdown rate_limited whole_queue retry_after result result_truncated checkpoint log stack_trace step"),
    RELEASE("delay checkpoint"),
    STEP("name use result failure after marks"),
    WAIT("waits after marks"),
    SUSPEND("name use delay until children event timeout waits checkpoint log marks");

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

  private static final Map<String, FieldReader<ReportForm>> OWN_FIELDS =
      Map.ofEntries(
          Map.entry(
              "progress", field(in -> Scalars.decimal(in, 0, 1), (form, v) -> form.progress = v)),
          Map.entry("message", field(ReportForm::message, (form, v) -> form.message = v)),
          Map.entry("checkpoint", field(ReportForm::checkpoint, (form, v) -> form.checkpoint = v)),
          Map.entry("result", field(CompactJson::copy, (form, v) -> form.result = v)),
          Map.entry(
              "result_truncated", field(Scalars::bool, (form, v) -> form.resultTruncated = v)),
          Map.entry("error", field(in -> excerpt(output(in)), (form, v) -> form.error = v)),
          Map.entry("log", field(ReportForm::output, (form, v) -> form.log = v)),
          Map.entry("stack_trace", field(ReportForm::output, (form, v) -> form.stackTrace = v)),
          Map.entry("step", field(ReportForm::stepName, (form, v) -> form.failedStep = v)),
          Map.entry("failure", field(Scalars::bool, (form, v) -> form.isFailure = v)),
          Map.entry("final", field(Scalars::bool, (form, v) -> form.isFinal = v)),
          Map.entry("shutdown", field(Scalars::bool, (form, v) -> form.isShutdown = v)),
          Map.entry("rate_limited", field(Scalars::bool, (form, v) -> form.isRateLimited = v)),
          Map.entry("whole_queue", field(Scalars::bool, (form, v) -> form.holdsWholeQueue = v)),
          Map.entry("retry_after", field(ReportForm::delay, (form, v) -> form.retryAfter = v)),
          Map.entry("marks", field(WaitForm::readMarks, (form, v) -> form.marks = v)),
          Map.entry("waits", field(WaitForm::readList, (form, v) -> form.waits = v)),
          Map.entry(
              "after",
              field(
                  in -> (int) Scalars.integer(in, 0, Integer.MAX_VALUE),
                  (form, v) -> form.after = v)));

  static {
    Map<String, FieldReader<ReportForm>> table = new HashMap<>(OWN_FIELDS);
    WaitForm.FIELDS.forEach(
        (name, reader) -> table.put(name, (in, form) -> reader.read(in, form.wait)));
    for (Kind kind : Kind.values()) {
      Map<String, FieldReader<ReportForm>> own = new HashMap<>(table);
      own.keySet().removeIf(name -> !kind.accepts(name));
      KINDS.put(Scalars.word(kind), kind);
      READERS.put(kind, new ObjectReader<>(own, Set.of()));
    }
    Map<String, FieldReader<ReportForm>> all = new HashMap<>();
    table.forEach((name, reader) ->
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

  /// Also has the name of a step, and the delay of a release.
  private final WaitForm wait = new WaitForm();

  private @Nullable String token;
  private @Nullable Kind kind;
  private @Nullable Double progress;
  private @Nullable String message;
  private @Nullable String checkpoint;
  private @Nullable String result;
  private boolean resultTruncated;
  private @Nullable String error;
  private @Nullable String log;
  private @Nullable String stackTrace;
  private @Nullable String failedStep;
  private boolean isFinal;
  private boolean isFailure;
  private boolean isShutdown;
  private boolean isRateLimited;
  private boolean holdsWholeQueue;
  private @Nullable Duration retryAfter;
  private @Nullable List<LeaseReport.Wait> waits;
  private @Nullable List<String> marks;
  private @Nullable Integer after;
  private LeaseReport.@Nullable Suspend suspension;
  private @Nullable Problem problem;

  private ReportForm() {}

  /// Parses the body of a single report, which may be empty.
  public static ReportForm read(String token, Kind kind, String body) {
    ReportForm form = new ReportForm();
    form.token = token;
    form.kind = kind;
    FieldErrors errors = new FieldErrors();
    if (!body.isEmpty()) {
      Objects.requireNonNull(READERS.get(kind)).readBody(body, form, errors);
    }
    form.checkTogether(errors);
    errors.refuse();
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

  private void checkTogether(FieldErrors errors) {
    Duration delay = wait.delay;
    if (kind == Kind.STEP) {
      errors.require("name", wait.name);
    } else if (kind == Kind.SUSPEND && errors.problem() == null) {
      suspension = wait.toSuspension(waits, checkpoint, errors);
    } else if (kind == Kind.RELEASE && delay != null && delay.compareTo(MAX_DELAY) > 0) {
      errors.add("/delay", "must be at most 30 days, not " + delay);
    }
    if (resultTruncated && result != null) {
      errors.add("/result_truncated", "can't be true together with result");
    }
    if (holdsWholeQueue && !isRateLimited) {
      errors.add("/whole_queue", "can be true only together with rate_limited");
    }
    if (isRateLimited && (isFinal || isShutdown)) {
      errors.add(
          "/rate_limited", "can't be true together with " + (isFinal ? "final" : "shutdown"));
    } else if (isRateLimited && retryAfter == null && !errors.hasError("retry_after")) {
      errors.add("/retry_after", "is required with rate_limited, as a duration such as 30s");
    }
  }

  private void checkElement(FieldErrors errors) {
    checkTogether(errors);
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
    String text = wellFormed(in);
    if (text.length() > LeaseReport.MAX_MESSAGE_LENGTH) {
      throw new InvalidFieldException(
          "must be at most %d characters long, not %d"
              .formatted(LeaseReport.MAX_MESSAGE_LENGTH, text.length()));
    }
    // A mask can be longer than the text that it hides.
    String clean = DiagnosticText.clean(text);
    return clean.length() > LeaseReport.MAX_MESSAGE_LENGTH
        ? Abbreviation.of(clean, LeaseReport.MAX_MESSAGE_LENGTH - 1)
        : clean;
  }

  /// Accepts any text, because an invalid name may be the very reason for the failure.
  private static String stepName(JsonInput in) {
    return Abbreviation.of(wellFormed(in).replace('\n', ' '), StepLimits.MAX_NAME_LENGTH);
  }

  private static String output(JsonInput in) {
    return DiagnosticText.clean(wellFormed(in));
  }

  /// Reads text that may be a program's output. NUL and unpaired surrogates are replaced instead of
  /// rejected, because they must not prevent a report.
  private static String wellFormed(JsonInput in) {
    Scalars.expect(in, Event.VALUE_STRING, "a string");
    byte[] utf8 = in.text().replace('\0', '?').getBytes(StandardCharsets.UTF_8);
    return new String(utf8, StandardCharsets.UTF_8);
  }

  private static String excerpt(String text) {
    return Utf8Text.head(text, LeaseReport.MAX_EXCERPT_BYTES);
  }

  private AttemptOutput attemptOutput() {
    int bytes = kind == Kind.STEP ? 0 : Utf8Text.size(result);
    String whole =
        resultTruncated || bytes > AttemptOutput.MAX_RESULT_BYTES
            ? AttemptOutput.TRUNCATED
            : bytes > LeaseReport.MAX_EXCERPT_BYTES ? result : null;
    return new AttemptOutput(log, stackTrace, whole)
        .limitedTo(
            kind == Kind.COMPLETE ? AttemptOutput.SHORT_TEXT_BYTES : AttemptOutput.MAX_TEXT_BYTES);
  }

  /// Returns why an element of a batch is invalid, or null if it is valid.
  public @Nullable Problem problem() {
    return problem;
  }

  /// Returns the report, which must be valid.
  public LeaseReport report() {
    // A handler must get the value of its step back unchanged, so that is masked only for readers.
    result = result == null || kind == Kind.STEP ? result : LeaseTokenMask.mask(result);
    String excerpt = resultTruncated ? "" : result == null ? null : excerpt(result);
    return new LeaseReport(
        Objects.requireNonNull(token),
        switch (Objects.requireNonNull(kind)) {
          case HEARTBEAT -> new LeaseReport.Heartbeat(progress, message, checkpoint);
          case COMPLETE -> new LeaseReport.Complete(excerpt);
          case FAIL ->
              new LeaseReport.Fail(
                  error,
                  isFinal,
                  retryAfter,
                  excerpt,
                  checkpoint,
                  isShutdown,
                  isRateLimited,
                  holdsWholeQueue);
          case RELEASE ->
              new LeaseReport.Release(
                  Objects.requireNonNullElse(wait.delay, Duration.ZERO), checkpoint);
          case STEP ->
              new LeaseReport.SaveStep(
                  StepNames.of(Objects.requireNonNull(wait.name), wait.use),
                  Objects.requireNonNullElse(result, "null"),
                  isFailure);
          case WAIT -> new LeaseReport.BeginWaits(Objects.requireNonNullElse(waits, List.of()));
          case SUSPEND -> Objects.requireNonNull(suspension);
        },
        attemptOutput(),
        after,
        "".equals(failedStep) ? null : failedStep,
        Objects.requireNonNullElse(marks, List.of()));
  }
}
