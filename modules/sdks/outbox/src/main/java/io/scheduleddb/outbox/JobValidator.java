package io.scheduleddb.outbox;

import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Rejects jobs that the server would reject, while the caller can still roll back. It doesn't ask
 * the server, because a transaction must not wait for the cluster.
 */
final class JobValidator {
  private static final int MAX_JOB_BYTES = 1 << 20;
  private static final int MAX_PAYLOAD_BYTES = 256 << 10;
  private static final int MAX_LEVELS = 32;
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([bfnrt])|.)");

  private static final List<String> SCHEDULES =
      List.of(
          "timestamp", "cron_expression", "interval", "fixed_delay", "rrule", "after", "manual");
  private static final List<String> NEED_A_URL =
      List.of("webhook_method", "webhook_headers", "webhook_body", "payload_base64", "oauth2");
  private static final List<String> OTHER_CALL_FIELDS =
      List.of("webhook_url", "signing_secret", "oidc_audience", "timeout", "completion");

  /** The fields that have an effect. */
  private final Map<String, @Nullable Object> fields;

  private JobValidator(JsonObject job) {
    fields = new LinkedHashMap<>(job.asMap());
    fields.values().removeIf(value -> value == null || Map.of().equals(value));
    fields.remove("manual", false);
    fields.remove("manual", "false");
    fields.remove("exclude_calendars", List.of());
    if (has("handler")) {
      fields.remove("timeout", "PT0S");
    }
  }

  /**
   * Checks a job whose delay has been converted, and throws an {@link IllegalArgumentException}.
   */
  static void check(JsonObject job) {
    checkSize(job);
    // The types of the original API make the server ignore some invalid fields.
    if (String.valueOf(job.value("type")).strip().matches("(?i)unico|recurrente")) {
      return;
    }
    JobValidator validator = new JobValidator(job);
    validator.fields.forEach(FieldRules::check);
    validator.checkSchedule();
    validator.checkUnique();
    validator.checkTarget();
    validator.checkBackoff();
  }

  private static void checkSize(JsonObject job) {
    int bytes = bytes(job);
    if (bytes > MAX_PAYLOAD_BYTES) {
      JsonObject rest = NewJob.fromJson(job).set("payload", 0).toJson(PayloadCodec.plain());
      requireAtMost("payload", bytes - bytes(rest) + 1L, MAX_PAYLOAD_BYTES, "bytes as JSON");
    }
    if (job.value("payload_base64") instanceof String text) {
      long digits = text.chars().filter(c -> c > ' ' && c != '=').count();
      requireAtMost("payload_base64", digits * 3 / 4, MAX_PAYLOAD_BYTES, "bytes");
    }
    requireAtMost("the job", bytes, MAX_JOB_BYTES, "bytes as JSON");
    requireAtMost("payload", levels(job.value("payload")), MAX_LEVELS - 1, "levels of nesting");
  }

  /** Counts as the server does, which takes six bytes for each control character. */
  private static int bytes(JsonObject json) {
    String text = json.toString();
    long shortEscapes =
        ESCAPE.matcher(text).results().filter(each -> each.group(1) != null).count();
    return text.getBytes(StandardCharsets.UTF_8).length + 4 * (int) shortEscapes;
  }

  private static int levels(@Nullable Object value) {
    Object content = value instanceof Map<?, ?> map ? map.values() : value;
    return content instanceof Collection<?> elements
        ? 1 + elements.stream().mapToInt(JobValidator::levels).max().orElse(0)
        : 0;
  }

  private static void requireAtMost(String subject, long count, int max, String unit) {
    if (count > max) {
      throw new IllegalArgumentException(
          subject + " has " + count + " " + unit + "; the limit is " + max);
    }
  }

  private void checkSchedule() {
    List<String> schedules = SCHEDULES.stream().filter(this::has).toList();
    // With a type, a timestamp can be the first execution of a cron expression.
    if (schedules.size() != 1 && !has("type")) {
      throw FieldRules.invalid(
          "schedule", schedules, "exactly one of delay, " + String.join(", ", SCHEDULES));
    }
    if (schedules.equals(List.of("timestamp"))) {
      forbid(
          List.of("max_occurrences", "pause_after_failures", "exclude_calendars"),
          "is allowed only for recurring jobs");
    }
    if (fields.get("after") instanceof List<?> ids
        && (ids.isEmpty()
            || new HashSet<>(ids).size() < ids.size()
            || ids.contains(fields.get("id")))) {
      throw FieldRules.invalid("after", ids, "the IDs of one or more other jobs, each listed once");
    }
    if (fields.get("cron_expression") instanceof String expression) {
      CronCheck.check(expression, String.valueOf(fields.getOrDefault("cron_dialect", "unix")));
    }
  }

  private void checkUnique() {
    if (!has("unique_key")) {
      forbid(List.of("unique_for", "unique_release"), "requires unique_key");
    }
    if (!has("timestamp") || has("cron_expression")) {
      forbid(List.of("unique_key"), "is allowed only for one-time jobs without after");
    }
  }

  private void checkTarget() {
    if (has("handler")) {
      forbid(NEED_A_URL, "can't be combined with handler, because the job makes no call");
      forbid(OTHER_CALL_FIELDS, "can't be combined with handler, because the job makes no call");
      if (!has("queue")) {
        throw new IllegalArgumentException("handler requires queue");
      }
      return;
    }
    forbid(List.of("hold_key"), "requires handler");
    if (!has("webhook_url")) {
      forbid(List.of("queue"), "requires webhook_url or handler");
      forbid(NEED_A_URL, "requires webhook_url");
    }
    if (!has("completion")) {
      forbid(
          List.of("work_timeout", "heartbeat_timeout"), "requires handler or completion: callback");
    }
    if (has("oauth2")) {
      forbid(List.of("oidc_audience"), "can't be combined with oauth2");
    }
    if (has("payload_base64")) {
      forbid(List.of("payload"), "can't be combined with payload_base64");
    }
  }

  private void checkBackoff() {
    if (fields.get("retry") instanceof Map<?, ?> retry
        && retry.get("max_backoff") instanceof String max) {
      String initial = Objects.toString(retry.get("initial_backoff"), "PT1S");
      Duration longest = Durations.parse(max);
      Duration first = Durations.parse(initial);
      if (longest != null && first != null && longest.compareTo(first) < 0) {
        throw FieldRules.invalid("retry.max_backoff", max, "at least initial_backoff, " + initial);
      }
    }
  }

  private boolean has(String field) {
    return fields.containsKey(field);
  }

  private void forbid(List<String> names, String reason) {
    for (String name : names) {
      if (has(name)) {
        throw new IllegalArgumentException(name + " " + reason);
      }
    }
  }
}
