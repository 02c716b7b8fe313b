package io.scheduleddb.outbox;

import java.math.BigDecimal;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.URL;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The server's limits for single fields. The rules must never reject what the server accepts, so
 * they pass unknown fields, and values that they can't judge.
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
  private static final Pattern YEAR_OUT_OF_RANGE =
      Pattern.compile("([+-]\\d+|0\\d{3}|1[0-8]\\d\\d|19[0-6]\\d)-\\d\\d-\\d\\dT.*Z");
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
    }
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
    switch (field) {
      case "id" -> {
        name();
        require(!List.of(".", "..").contains(value), "an ID that can be part of a URL's path");
      }
      case "queue", "handler", "signing_secret" -> name();
      case "after" -> names(1000);
      case "exclude_calendars" -> names(16);
      case "time_zone" -> word(64);
      case "name" -> text(200);
      case "cron_expression", "concurrency_key", "unique_key" -> word(256);
      case "rrule", "oidc_audience" -> word(1024);
      case "description" -> text(1024);
      case "priority" -> number(0, 9);
      case "max_occurrences" -> number(1, 1L << 53);
      case "pause_after_failures" -> number(1, 1000);
      case "retry.max_attempts", "retry.multiplier" -> number(1, 100);
      case "delay", "max_delay", "retry.max_age" -> duration("PT0S", "P3650D");
      case "interval" -> duration("PT1S", "P3660D");
      case "fixed_delay", "unique_for" -> duration("PT1S", "P3650D");
      case "misfire_max_age" -> duration("PT10S", "P3650D");
      case "jitter" -> duration("PT0.001S", "PT24H");
      case "timeout" -> duration("PT0.001S", "PT1H");
      case "work_timeout" -> duration("PT1S", "P30D");
      case "heartbeat_timeout" -> duration("PT5S", "PT24H");
      case "retry.give_up_after" -> duration("PT1S", "P365D");
      case "retry.initial_backoff" -> duration("PT0S", "PT24H");
      case "retry.max_backoff" -> duration("PT0S", "P30D");
      case "timestamp", "anchor", "start_date", "last_date" ->
          require(!matches(YEAR_OUT_OF_RANGE), "a year from 1970 to 9999");
      case "webhook_method" -> require(matches(METHOD), "GET, POST, PUT, PATCH, DELETE or HEAD");
      case "webhook_url", "on_failure", "on_success" -> url();
      case "webhook_headers" -> entries(64, this::header);
      case "labels" -> entries(32, this::label);
      case "retry" -> entries(Integer.MAX_VALUE, (key, each) -> check("retry." + key, each));
      default -> {}
    }
  }

  private void require(boolean condition, String expected) {
    if (!condition) {
      throw invalid(field, value, expected);
    }
  }

  private boolean matches(Pattern pattern) {
    return value instanceof String text && pattern.matcher(text).matches();
  }

  private void name() {
    if (List.of("id", "after", "handler").contains(field)) {
      require(matches(ID), "1 to 128 characters from A-Z a-z 0-9 . _ ~ - :");
    } else {
      require(matches(NAME), "1 to 128 characters from A-Z a-z 0-9 . _ ~ -");
    }
  }

  private void names(int max) {
    if (value instanceof List<?> names) {
      require(names.size() <= max, "at most " + max + " names");
      names.forEach(name -> new FieldRules(field, String.valueOf(name)).name());
    }
  }

  private void word(int max) {
    require(!value.toString().isBlank(), "text that isn't blank");
    text(max);
  }

  private void text(int max) {
    String text = value.toString();
    require(text.length() <= max, "at most " + max + " characters");
    require(
        text.codePoints().noneMatch(c -> c == 0 || Character.getType(c) == Character.SURROGATE),
        "text without NUL characters and unpaired surrogates");
  }

  private void number(long min, long max) {
    if (value instanceof Number) {
      BigDecimal number = new BigDecimal(value.toString());
      require(
          number.compareTo(BigDecimal.valueOf(min)) >= 0
              && number.compareTo(BigDecimal.valueOf(max)) <= 0,
          "a number from " + min + " to " + max);
    }
  }

  private void duration(String min, String max) {
    Duration duration = Durations.parse(value);
    if (duration == null) {
      // An interval can also be a number of months or years.
      require(field.equals("interval"), "a duration such as PT1H30M or 1h30m");
      return;
    }
    require(
        duration.compareTo(Duration.parse(min)) >= 0
            && duration.compareTo(Duration.parse(max)) <= 0,
        "a duration from " + min + " to " + max);
    require(
        duration.equals(duration.truncatedTo(ChronoUnit.MILLIS)), "a whole number of milliseconds");
  }

  private void url() {
    if (value instanceof String text && (text.length() > 2048 || !isUrl(text.strip()))) {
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
    if (value instanceof Map<?, ?> entries) {
      if (entries.size() > max) {
        throw invalid(field, entries.keySet(), "at most " + max + " entries");
      }
      entries.forEach((key, each) -> {
        if (each != null) {
          rule.accept(String.valueOf(key), each);
        }
      });
    }
  }

  private void header(String name, Object content) {
    if (!HEADER_NAME.matcher(name).matches()) {
      throw invalid(field, name, "a valid header name that the server doesn't set itself");
    }
    String text = content.toString();
    if (!HEADER_VALUE.matcher(text).matches() || !text.equals(text.strip())) {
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
