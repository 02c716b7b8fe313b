package io.scheduleddb.web.resource;

import static io.scheduleddb.web.json.Scalars.field;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.service.TestClock.Move;
import io.scheduleddb.web.json.FieldErrors;
import io.scheduleddb.web.json.ObjectReader;
import io.scheduleddb.web.json.ObjectReader.FieldReader;
import io.scheduleddb.web.json.Scalars;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The parsed body of a request that controls a test node's clock.
public final class ClockForm {
  /// The default limit on the calls that one advance of the clock makes.
  private static final long DEFAULT_MAX_CALLS = 10_000;

  private static final long MAX_CALLS = 1_000_000;
  private static final Duration MAX_DURATION = Duration.ofDays(366 * 1_000);
  private static final int URL_LENGTH = 2_048;

  private static final Map<String, FieldReader<ClockForm>> TABLE =
      Map.of(
          "advance",
          field(
              in -> Scalars.duration(in, Duration.ZERO, MAX_DURATION),
              (form, v) -> form.advance = v),
          "now",
          field(Scalars::instant, (form, v) -> form.now = v),
          "outage",
          field(Scalars::bool, (form, v) -> form.outage = v),
          "max_calls",
          field(in -> Scalars.integer(in, 1, MAX_CALLS), (form, v) -> form.maxCalls = v),
          "url",
          field(in -> Scalars.text(in, URL_LENGTH), (form, v) -> form.url = v),
          "duration",
          field(
              in -> Scalars.duration(in, Duration.ZERO, MAX_DURATION),
              (form, v) -> form.duration = v));

  private @Nullable Duration advance;
  private boolean outage;
  private long maxCalls = DEFAULT_MAX_CALLS;
  private @Nullable String url;
  private @Nullable Duration duration;

  /// The time to set the clock to.
  public @Nullable Instant now;

  /// Parses a body that may contain only the given fields.
  public static ClockForm read(String body, String... fields) {
    ClockForm form = new ClockForm();
    if (!body.isEmpty()) {
      Map<String, FieldReader<ClockForm>> known = new TreeMap<>(TABLE);
      known.keySet().retainAll(Set.of(fields));
      FieldErrors errors = new FieldErrors();
      new ObjectReader<>(known, Set.of()).readBody(body, form, errors);
      errors.refuse();
    }
    return form;
  }

  /// Returns the requested clock change.
  public Move move() {
    if ((advance == null) == (now == null)) {
      throw new ProblemException(
          Problem.field(
              "", "set exactly one of advance (a duration such as PT24H) and now (a date-time)"));
    }
    return new Move(now, advance, outage, maxCalls);
  }

  /// Returns the URL whose calls get a simulated duration.
  public String url() {
    return required("url", url);
  }

  /// Returns the simulated duration of those calls.
  public Duration duration() {
    return required("duration", duration);
  }

  private static <T> T required(String field, @Nullable T value) {
    if (value == null) {
      throw new ProblemException(Problem.field("/" + field, "is missing"));
    }
    return value;
  }
}
