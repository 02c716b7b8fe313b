package io.scheduleddb.outbox;

import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The server's limits for single fields. The rules must never reject what the server accepts, so
 * they pass values that they can't judge, and the fields that a later server may know.
 */
final class FieldRules {
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._~-]{1,128}");
  private static final Pattern ID = Pattern.compile("[A-Za-z0-9._~:-]{1,128}");
  private static final Pattern LABEL_KEY = Pattern.compile("[A-Za-z0-9._/-]{1,63}");
  private static final Pattern METHOD = Pattern.compile("(?i)GET|POST|PUT|PATCH|DELETE|HEAD");
  private static final Pattern URL =
      Pattern.compile("(?i)https?://(?!https?://)[^/?#@]+([/?][^#]*)?");
  private static final Pattern SECRET = Pattern.compile("\\{secret:[A-Za-z0-9._~-]+}");
  private static final Pattern HEADER_NAME =
      Pattern.compile(
          "(?i)(?!(host|content-length|transfer-encoding|connection|upgrade|te|trailer|keep-alive"
              + "|expect|idempotency-key|traceparent|tracestate)$|proxy-|webhook-|scheduled-)"
              + "[a-z0-9!#$%&'*+.^_`|~-]{1,128}");
  private static final Pattern HEADER_VALUE = Pattern.compile("[\\t -~\\x80-\\xff]{0,4096}");
  private static final Pattern BASE64 = Pattern.compile("[\\w+/=\\r\\n-]*");
  private static final Pattern BOOLEAN = Pattern.compile("(?i)true|false");
  private static final Pattern CALENDAR_INTERVAL =
      Pattern.compile("(?i)\\s*(P(?=.*[1-9])(\\d+[YMWD])+(T[0.HMS]+)?|\\d+ *(month|year)s?)\\s*");
  private static final Pattern DAYS_AND_HOURS = Pattern.compile("(?i)\\s*P.*[1-9].*T.*[1-9].*");
  private static final Pattern CAUSE =
      Pattern.compile(
          "(?i)\\s*(default|timeout|unknown|(connection|dns|tls)([_-]error)?|lease[_-]expired|work[_-]failed"
              + "|[345](\\d\\d|\\dx|xx)|[345]\\d\\d\\s*(-|–|\\.\\.)\\s*[345]\\d\\d)\\s*");
  private static final int MAX_SHOWN_CHARACTERS = 140;

  private final String field;
  private final Object value;

  private FieldRules(String field, Object value) {
    this.field = field;
    this.value = value;
  }

  /** Throws an {@link IllegalArgumentException} if the server would reject the value. */
  static void check(String field, @Nullable Object value) {
    if (value != null) {
      new FieldRules(field, value).apply();
    } else {
      // The server also rejects an unknown field whose value is null.
      new FieldRules(field, "").checkStyle();
    }
  }

  /** Returns the value as a number, which may be quoted, or null if it isn't one. */
  static @Nullable BigDecimal numberOf(@Nullable Object value) {
    try {
      return new BigDecimal(String.valueOf(value));
    } catch (NumberFormatException e) {
      return null;
    }
  }

  /** Ignores case and separators, as the server does. */
  static String keyword(@Nullable Object value) {
    return String.valueOf(value).strip().toLowerCase(Locale.ROOT).replaceAll("[_-]", "");
  }

  static IllegalArgumentException invalid(String field, @Nullable Object value, String expected) {
    String text = String.valueOf(value);
    String shown =
        text.length() > MAX_SHOWN_CHARACTERS
            ? text.substring(0, MAX_SHOWN_CHARACTERS) + "..."
            : text;
    return new IllegalArgumentException(
        "invalid " + field + " \"" + shown + "\": expected " + expected);
  }

  private void apply() {
    if (!applyKnownRule()) {
      checkStyle();
    }
  }

  /** No later server will have a field that differs from a known one only in its style. */
  private void checkStyle() {
    String usual = field.replaceAll("(?<=[a-z0-9])(?=[A-Z])|-", "_").toLowerCase(Locale.ROOT);
    if (!usual.equals(field) && isKnown(usual)) {
      throw new IllegalArgumentException("unknown field " + field + "; expected " + usual);
    }
  }

  private boolean isKnown(String name) {
    try {
      return new FieldRules(name, value).applyKnownRule();
    } catch (IllegalArgumentException invalidValue) {
      return true;
    }
  }

  /** Returns false if the field is unknown. */
  private boolean applyKnownRule() {
    switch (field) {
      case "id" -> {
        name();
        require(!List.of(".", "..").contains(value), "an ID that can be part of a URL's path");
      }
      case "queue", "handler", "signing_secret" -> name();
      case "after" -> list(1000, FieldRules::name);
      case "exclude_calendars" -> list(16, FieldRules::name);
      case "time_zone" -> word(64);
      case "name" -> text(200);
      case "cron_expression", "concurrency_key", "unique_key" -> word(256);
      case "rrule", "oidc_audience" -> word(1024);
      case "description" -> text(1024);
      case "type" -> choice("one_time", "recurring");
      case "cron_dialect" -> choice("unix", "quartz", "spring");
      case "after_outcome" -> choice("completed", "failed", "any", "upstream_failed");
      case "dst_gap" -> choice("run_after", "skip");
      case "dst_overlap" -> choice("once", "twice");
      case "exclude_policy" -> choice("skip", "next_day", "previous_day");
      case "misfire_policy" -> choice("fire_all", "fire_last", "skip");
      case "overlap_policy" -> choice("skip", "allow", "queue", "replace");
      case "triggered_runs" -> choice("wait", "skip");
      case "unique_release" -> choice("finished", "started", "failed");
      case "worker_absence" -> choice("wait", "misfire");
      case "delivery" -> choice("at_least_once", "at_most_once");
      case "webhook_body" -> choice("envelope", "raw");
      case "completion" -> choice("response", "callback");
      case "retry.jitter" -> choice("full", "none", "true", "false");
      case "manual", "hold_key", "retry.until_next_execution", "retry.after_shutdown" ->
          require(value instanceof Boolean || matches(BOOLEAN), "true or false");
      case "priority" -> integer(0, 9);
      case "max_occurrences" -> integer(1, 1L << 53);
      case "pause_after_failures" -> integer(1, 1000);
      case "retry.max_attempts" -> integer(1, 100);
      case "retry.multiplier" -> number(1, 100);
      case "delay", "max_delay", "retry.max_age" -> duration("PT0S", "P3650D");
      case "interval" -> interval();
      case "fixed_delay", "unique_for" -> duration("PT1S", "P3650D");
      case "misfire_max_age" -> duration("PT10S", "P3650D");
      case "jitter" -> duration("PT0.001S", "PT24H");
      case "timeout" -> duration("PT0.001S", "PT1H");
      case "work_timeout" -> duration("PT1S", "P30D");
      case "heartbeat_timeout" -> duration("PT5S", "PT24H");
      case "retry.give_up_after" -> duration("PT1S", "P365D");
      case "retry.initial_backoff" -> duration("PT0S", "PT24H");
      case "retry.max_backoff" -> duration("PT0S", "P30D");
      case "retry.on" -> causes();
      case "timestamp", "anchor", "start_date", "last_date" -> TimeCheck.check(field, value);
      case "webhook_method" -> require(matches(METHOD), "GET, POST, PUT, PATCH, DELETE or HEAD");
      case "webhook_url" -> url();
      case "on_failure", "on_success" -> notification();
      case "webhook_headers" -> entries(64, this::header);
      case "labels" -> entries(32, this::label);
      case "retry" -> retry();
      case "exclude" -> require(value instanceof Map, "an object");
      case "oauth2" -> oauth();
      case "payload_base64" -> require(matches(BASE64), "base64");
      case "payload" -> {}
      default -> {
        return false;
      }
    }
    return true;
  }

  private void require(boolean condition, String expected) {
    if (!condition) {
      throw invalid(field, value, expected);
    }
  }

  private boolean matches(Pattern pattern) {
    return value instanceof String text && pattern.matcher(text).matches();
  }

  private void choice(String... words) {
    require(
        Stream.of(words).map(FieldRules::keyword).anyMatch(keyword(value)::equals),
        "one of " + String.join(", ", words));
  }

  private void name() {
    if (List.of("id", "after", "handler").contains(field)) {
      require(matches(ID), "1 to 128 characters from A-Z a-z 0-9 . _ ~ - :");
    } else {
      require(matches(NAME), "1 to 128 characters from A-Z a-z 0-9 . _ ~ -");
    }
  }

  private void list(int max, Consumer<FieldRules> rule) {
    if (!(value instanceof List<?> elements) || elements.size() > max) {
      throw invalid(field, value, "a list of at most " + max + " elements");
    }
    for (Object element : elements) {
      require(element != null, "a list without null");
      rule.accept(new FieldRules(field, Objects.requireNonNull(element)));
    }
  }

  private void causes() {
    if (value instanceof List) {
      list(50, FieldRules::cause);
    } else {
      cause();
    }
  }

  private void cause() {
    String digits = value.toString().replaceAll("\\D", "");
    require(
        CAUSE.matcher(value.toString()).matches()
            && (digits.length() < 6 || digits.substring(0, 3).compareTo(digits.substring(3)) <= 0),
        "a status from 300 to 599, a class or range of them, timeout, connection_error, dns_error,"
            + " tls_error, unknown, lease_expired, work_failed or default");
  }

  private void word(int max) {
    require(!value.toString().isBlank(), "text that isn't blank");
    text(max);
  }

  private void text(int max) {
    require(value instanceof String, "a string");
    String text = value.toString();
    require(text.length() <= max, "at most " + max + " characters");
    require(
        text.codePoints().noneMatch(c -> c == 0 || Character.getType(c) == Character.SURROGATE),
        "text without NUL characters and unpaired surrogates");
  }

  private BigDecimal number(long min, long max) {
    BigDecimal number = numberOf(value);
    if (number == null
        || number.compareTo(BigDecimal.valueOf(min)) < 0
        || number.compareTo(BigDecimal.valueOf(max)) > 0) {
      throw invalid(field, value, "a number from " + min + " to " + max);
    }
    return number;
  }

  private void integer(long min, long max) {
    require(number(min, max).stripTrailingZeros().scale() <= 0, "a whole number");
  }

  private void interval() {
    require(!matches(DAYS_AND_HOURS), "either days or hours, such as P1D or PT36H");
    if (Durations.parse(value) != null || !matches(CALENDAR_INTERVAL)) {
      duration("PT1S", "P3660D");
    }
  }

  private void duration(String min, String max) {
    Duration duration = Durations.parse(value);
    if (duration == null) {
      throw invalid(field, value, "a duration such as PT1H30M or 1h30m");
    }
    require(
        duration.compareTo(Duration.parse(min)) >= 0
            && duration.compareTo(Duration.parse(max)) <= 0,
        "a duration from " + min + " to " + max);
    require(
        duration.equals(duration.truncatedTo(ChronoUnit.MILLIS)), "a whole number of milliseconds");
  }

  private void retry() {
    if (!(value instanceof Map<?, ?> fields)) {
      throw invalid(field, value, "an object");
    }
    fields.forEach((key, each) -> check("retry." + key, each));
  }

  private void oauth() {
    Object url = value instanceof Map<?, ?> client ? client.get("token_url") : null;
    new FieldRules("oauth2.token_url", String.valueOf(url)).url();
  }

  private void notification() {
    require(!Map.of().equals(value), "a URL, or an object with url");
    Object url = value instanceof Map<?, ?> rule ? rule.get("url") : value;
    if (url != null && !url.toString().strip().equals("none")) {
      new FieldRules(field, url).url();
    }
  }

  private void url() {
    String text = value.toString();
    if (text.length() > 2048 || !isUrl(text.strip())) {
      // The message may be logged, so it omits the parts that can hold credentials.
      throw invalid(
          field,
          text.replaceFirst("(?s)\\?.*", "?...").replaceFirst("(?s)^(\\w+://)?.*@", "$1...@"),
          "an http or https URL of at most 2048 characters, without credentials or a fragment");
    }
  }

  private static boolean isUrl(String text) {
    try {
      return URL.matcher(text).matches()
          && new URI(SECRET.matcher(text).replaceAll("x")).isAbsolute();
    } catch (URISyntaxException e) {
      return false;
    }
  }

  private void entries(int max, BiConsumer<String, Object> rule) {
    if (!(value instanceof Map<?, ?> entries)) {
      throw invalid(field, value.getClass().getSimpleName(), "an object");
    }
    if (entries.values().stream().filter(Objects::nonNull).count() > max) {
      throw invalid(field, entries.keySet(), "at most " + max + " entries");
    }
    entries.forEach((key, each) -> {
      if (each != null) {
        rule.accept(String.valueOf(key), each);
      }
    });
  }

  private void header(String name, Object content) {
    if (!HEADER_NAME.matcher(name).matches()) {
      throw invalid(field, name, "a valid header name that the server doesn't set itself");
    }
    if (!(content instanceof String text)
        || !HEADER_VALUE.matcher(text).matches()
        || !text.equals(text.strip())) {
      throw invalid(field, name, "a trimmed value of at most 4096 printable Latin-1 characters");
    }
  }

  private void label(String key, Object content) {
    if (!LABEL_KEY.matcher(key).matches()) {
      throw invalid(field, key, "a key of 1 to 63 characters from A-Z a-z 0-9 . _ / -");
    }
    new FieldRules(field + "." + key, content).text(256);
  }
}
