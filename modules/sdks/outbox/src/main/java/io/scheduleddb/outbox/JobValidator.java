package io.scheduleddb.outbox;

import static io.scheduleddb.outbox.FieldRules.keyword;

import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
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
  private static final String RECURRING_ONLY = "is allowed only for recurring jobs";
  private static final Pattern ESCAPE = Pattern.compile("\\\\(?:([bfnrt])|.)");

  private static final List<String> SCHEDULES =
      List.of(
          "timestamp",
          "delay",
          "cron_expression",
          "interval",
          "fixed_delay",
          "rrule",
          "after",
          "manual");
  private static final List<String> TIMES =
      List.of("timestamp", "anchor", "start_date", "last_date");
  private static final List<String> NEED_A_URL =
      List.of("webhook_method", "webhook_headers", "webhook_body", "payload_base64", "oauth2");
  private static final List<String> OTHER_CALL_FIELDS =
      List.of("webhook_url", "signing_secret", "oidc_audience", "timeout", "completion");

  /** The fields that have an effect. */
  private final Map<String, @Nullable Object> fields;

  private JobValidator(JsonObject job) {
    fields = new LinkedHashMap<>(job.asMap());
    if (fields.get("handler") != null) {
      fields.remove("timeout", "PT0S");
    }
    fields.forEach(FieldRules::check);
    fields.values().removeIf(Objects::isNull);
    fields.remove("webhook_headers", Map.of());
    fields.remove("exclude_calendars", List.of());
    if (is("manual", "false")) {
      fields.remove("manual");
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
    String schedule = validator.schedule();
    validator.checkSchedule(schedule);
    validator.checkJitter();
    validator.checkExclusions(schedule);
    validator.checkUnique(schedule);
    validator.checkTarget();
    validator.checkRetry();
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

  /** Returns the field that has the job's schedule. A delay counts as a timestamp. */
  private String schedule() {
    List<String> schedules = new ArrayList<>(SCHEDULES.stream().filter(this::has).toList());
    if (has("after")) {
      schedules.remove("delay");
    }
    // The timestamp is then the first execution.
    if (is("type", "recurring") && has("cron_expression")) {
      schedules.remove("timestamp");
    }
    if (schedules.size() != 1) {
      throw FieldRules.invalid(
          "schedule", schedules, "exactly one of " + String.join(", ", SCHEDULES));
    }
    return schedules.get(0).equals("delay") ? "timestamp" : schedules.get(0);
  }

  private void checkSchedule(String schedule) {
    boolean isOnce = schedule.equals("timestamp");
    String conflict = "can't be combined with " + schedule;
    TIMES.forEach(name -> TimeCheck.checkComplete(name, fields.get(name), has("time_zone")));
    forbidIf(!has("after") && is("type", isOnce ? "recurring" : "onetime"), "type", conflict);
    forbidIf(!has("interval") && !has("rrule"), "anchor", "requires interval or rrule");
    forbidIf(
        !has("after") && !has("manual") && !has("fixed_delay"), "after_outcome", "requires after");
    forbidIf(!isOnce && has("timestamp"), "start_date", "can't be combined with timestamp");
    if (has("after") || has("manual")) {
      forbid(List.of("start_date", "last_date", "max_occurrences", "exclude"), conflict);
    }
    if (isOnce) {
      forbidIf(exceedsOne(fields.get("max_occurrences")), "max_occurrences", RECURRING_ONLY);
      forbid(List.of("pause_after_failures"), RECURRING_ONLY);
    }
    if (fields.get("after") instanceof List<?> ids
        && (ids.isEmpty()
            || new HashSet<>(ids).size() < ids.size()
            || ids.contains(fields.get("id")))) {
      throw FieldRules.invalid("after", ids, "the IDs of one or more other jobs, each listed once");
    }
    if (fields.get("cron_expression") instanceof String expression) {
      CronCheck.check(expression, keyword(fields.getOrDefault("cron_dialect", "unix")));
    }
    if (fields.get("rrule") instanceof String rule && !rule.matches("(?is).*FREQ.*")) {
      throw FieldRules.invalid("rrule", rule, "a recurrence rule such as FREQ=DAILY");
    }
  }

  private void checkJitter() {
    if (fields.get("jitter") instanceof String text
        && fields.get("interval") instanceof String interval
        && List.of("last_date", "max_occurrences", "exclude", "exclude_calendars").stream()
            .noneMatch(this::has)) {
      Duration jitter = Durations.parse(text);
      Duration gap = Durations.parse(interval);
      if (jitter != null && gap != null && jitter.compareTo(gap) >= 0) {
        throw FieldRules.invalid("jitter", text, "less than the interval, " + interval);
      }
    }
  }

  private void checkExclusions(String schedule) {
    if (List.of("cron_expression", "interval", "rrule").contains(schedule)) {
      return;
    }
    String reason = "requires cron_expression, interval or rrule";
    forbid(List.of("exclude_calendars"), reason);
    forbidIf(
        is("exclude_policy", "nextday") || is("exclude_policy", "previousday"),
        "exclude_policy",
        reason);
    forbidIf(
        fields.get("exclude") instanceof Map<?, ?> own
            && own.values().stream()
                .anyMatch(each -> each instanceof List<?> list && !list.isEmpty()),
        "exclude",
        reason);
  }

  private void checkUnique(String schedule) {
    forbidIf(!has("unique_key"), "unique_for", "requires unique_key");
    forbidIf(
        !has("unique_key") && !is("unique_release", "finished"),
        "unique_release",
        "requires unique_key");
    forbidIf(
        is("unique_release", "started"),
        "unique_for",
        "can't be combined with unique_release: started");
    forbidIf(
        !schedule.equals("timestamp"),
        "unique_key",
        "is allowed only for one-time jobs without after");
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
    forbidIf(is("worker_absence", "misfire"), "worker_absence", "misfire requires handler");
    if (!has("webhook_url")) {
      forbidIf(is("completion", "callback"), "completion", "callback requires webhook_url");
      forbid(List.of("queue"), "requires webhook_url or handler");
      forbid(NEED_A_URL, "requires webhook_url");
    }
    if (!has("completion") || is("completion", "response")) {
      forbid(
          List.of("work_timeout", "heartbeat_timeout"), "requires handler or completion: callback");
    }
    if (has("oauth2")) {
      forbid(List.of("oidc_audience"), "can't be combined with oauth2");
    }
    if (has("payload_base64")) {
      forbid(List.of("payload"), "can't be combined with payload_base64");
      forbidIf(is("webhook_body", "envelope"), "webhook_body", "must be raw with payload_base64");
    }
    if (is("webhook_method", "get") || is("webhook_method", "head")) {
      forbid(List.of("payload", "payload_base64"), "can't be sent with GET or HEAD");
    }
  }

  private void checkRetry() {
    if (!(fields.get("retry") instanceof Map<?, ?> retry)) {
      return;
    }
    String afterShutdown = keyword(retry.get("after_shutdown"));
    if (afterShutdown.equals("true") && is("delivery", "atmostonce")) {
      throw FieldRules.invalid("retry.after_shutdown", true, "false with delivery: at_most_once");
    }
    if (afterShutdown.equals("false") && exceedsOne(retry.get("max_attempts"))) {
      throw FieldRules.invalid("retry.after_shutdown", false, "true, unless max_attempts is 1");
    }
    if (retry.get("max_backoff") instanceof String max) {
      String initial = Objects.toString(retry.get("initial_backoff"), "PT1S");
      Duration longest = Durations.parse(max);
      Duration first = Durations.parse(initial);
      if (longest != null && first != null && longest.compareTo(first) < 0) {
        throw FieldRules.invalid("retry.max_backoff", max, "at least initial_backoff, " + initial);
      }
    }
  }

  private static boolean exceedsOne(@Nullable Object value) {
    BigDecimal number = FieldRules.numberOf(value);
    return number != null && number.compareTo(BigDecimal.ONE) > 0;
  }

  private boolean is(String field, String keyword) {
    return keyword(fields.get(field)).equals(keyword);
  }

  private void forbidIf(boolean condition, String name, String reason) {
    if (condition) {
      forbid(List.of(name), reason);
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
