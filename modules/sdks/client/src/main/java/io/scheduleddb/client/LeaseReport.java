package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonWriter;
import io.scheduleddb.client.text.ErrorText;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One element of {@code POST /leases/batch}. All reports use that route, because it has the token
 * in the body. A token in a path would appear in error messages and in the logs of proxies.
 */
final class LeaseReport {
  private static final int MAX_CHECKPOINT_BYTES = 4096;
  private static final int MAX_MESSAGE_LENGTH = 1024;

  /** The server keeps less than this of an error. */
  private static final int MAX_TEXT_LENGTH = 8192;

  private static final int MAX_RESULT_BYTES = 65_536;
  private static final int MAX_NAMED_WAITS = 3;

  private final Map<String, @Nullable Object> fields = new LinkedHashMap<>();

  private LeaseReport(String token, String action) {
    fields.put("token", token);
    fields.put("action", action);
  }

  static LeaseReport heartbeat(String token) {
    return new LeaseReport(token, "heartbeat");
  }

  static LeaseReport complete(String token) {
    return new LeaseReport(token, "complete");
  }

  static LeaseReport release(String token) {
    return new LeaseReport(token, "release");
  }

  /** Returns a report of steps or waits, whose fields include the action. */
  static LeaseReport of(String token, Map<String, Object> fields) {
    LeaseReport report = new LeaseReport(token, String.valueOf(fields.get("action")));
    report.fields.putAll(fields);
    return report;
  }

  static LeaseReport fail(String token, Throwable error) {
    LeaseReport report = new LeaseReport(token, "fail");
    if (error instanceof JobFailedException failure) {
      return report
          .with("error", cut(String.valueOf(failure.getMessage()), MAX_TEXT_LENGTH))
          .with("final", failure.isPermanent() ? true : null)
          .with("rate_limited", failure.isRateLimited() ? true : null)
          .with("whole_queue", failure.holdsWholeQueue() ? true : null)
          .with("retry_after", failure.retryDelay().map(LeaseReport::retryAfter).orElse(null));
    }
    return report.with("error", ErrorText.summary(error));
  }

  /** Returns the nearest delay that the server accepts, because a rejection would drop it. */
  private static String retryAfter(Duration delay) {
    Duration longest = Duration.ofDays(30);
    return (delay.compareTo(longest) < 0
            ? Duration.ofMillis(delay.plusNanos(999_999).toMillis())
            : longest)
        .toString();
  }

  static ApiRequest request(List<LeaseReport> reports) {
    return ApiRequest.post("/leases/batch")
        .field("reports", reports.stream().map(each -> each.fields).toList())
        .repeatable();
  }

  /** Adds a field, unless the value is null. */
  LeaseReport with(String name, @Nullable Object value) {
    if (value != null) {
      fields.put(name, value);
    }
    return this;
  }

  /** Removes the log and the stack trace, and returns whether there were any. */
  boolean dropDetails() {
    return fields.keySet().removeAll(List.of("log", "stack_trace"));
  }

  /** Replaces a long result with a flag, for a server or proxy that accepts only small requests. */
  boolean flagLongResult() {
    if (JsonWriter.write(fields.get("result")).length() <= MAX_MESSAGE_LENGTH) {
      return false;
    }
    fields.remove("result");
    fields.put("result_truncated", true);
    return true;
  }

  /** Removes the fields that the application supplied, and returns whether there were any. */
  boolean dropOptionalFields() {
    return fields.keySet().retainAll(List.of("token", "action", "final", "shutdown"));
  }

  /** Turns a suspension that the server has rejected into a permanent failure. */
  void failInstead(String problem) {
    String subject =
        describeWaits(fields.get("waits") instanceof List<?> waits ? waits : List.of(fields));
    fields.keySet().retainAll(List.of("token", "log"));
    fields.putAll(
        Map.of("action", "fail", "final", true, "error", subject + " was rejected: " + problem));
  }

  /** Names the elements of {@code waits} for an error message. */
  static String describeWaits(List<?> waits) {
    String names =
        waits.stream()
            .map(Map.class::cast)
            .flatMap(wait -> Stream.of("name", "children", "event").map(wait::get))
            .filter(Objects::nonNull)
            .limit(MAX_NAMED_WAITS)
            .map(name -> "\"" + name + "\"")
            .collect(Collectors.joining(" or "));
    if (names.isEmpty()) {
      return "the snooze";
    }
    return "the wait " + names + (waits.size() > MAX_NAMED_WAITS ? " or another" : "");
  }

  boolean isSuspension() {
    return "suspend".equals(fields.get("action"));
  }

  boolean isFailure() {
    return "fail".equals(fields.get("action"));
  }

  boolean isRelease() {
    return "release".equals(fields.get("action"));
  }

  boolean isRateLimit() {
    return fields.containsKey("rate_limited");
  }

  String token() {
    return String.valueOf(fields.get("token"));
  }

  /** Returns the approximate size of the report in characters. */
  int size() {
    return fields.size() == 2 ? token().length() : JsonWriter.write(fields).length();
  }

  static double checkedProgress(double fraction) {
    if (!(fraction >= 0 && fraction <= 1)) {
      throw new IllegalArgumentException("progress must be between 0 and 1, but is " + fraction);
    }
    return fraction;
  }

  static @Nullable Object checkedCheckpoint(@Nullable Object json) {
    int bytes = JsonWriter.write(json).getBytes(StandardCharsets.UTF_8).length;
    if (bytes > MAX_CHECKPOINT_BYTES) {
      throw new IllegalArgumentException(
          "the checkpoint has " + bytes + " bytes as JSON; the limit is " + MAX_CHECKPOINT_BYTES);
    }
    return json;
  }

  static String shortenedMessage(String message) {
    return cut(message, MAX_MESSAGE_LENGTH);
  }

  /**
   * Replaces a result that is far too large with the start of its text. That still exceeds the
   * limit, so the server flags it instead of storing a string.
   */
  static @Nullable Object shortenedResult(@Nullable Object json) {
    String text = json instanceof String string ? string : JsonWriter.write(json);
    return text.length() > 2 * MAX_RESULT_BYTES ? cut(text, MAX_RESULT_BYTES + 2) : json;
  }

  private static String cut(String text, int length) {
    if (text.length() <= length) {
      return text;
    }
    return text.substring(0, Character.isLowSurrogate(text.charAt(length)) ? length - 1 : length);
  }
}
