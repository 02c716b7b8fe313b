package io.scheduleddb.system;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/// Generates valid jobs as JSON, with the values that an editor is most likely to alter: long
/// numbers, milliseconds, repeated local times, and text that shells and YAML treat specially. No
/// job is due before 2037, so none of them makes a call.
final class GeneratedJobs {
  /// The name of every job.
  static final String NAME = "the-original-name";

  /// A string in every payload that is an object.
  static final String PAYLOAD_MARK = "the-original-payload";

  /// JSON strings, without their quotes.
  private static final List<String> TEXTS =
      List.of(
          "Ada Lovelace",
          " padded ",
          "it's \\\"quoted\\\" \\\\ $HOME `id` $(id)",
          "key: value # comment",
          "no",
          "1e3",
          "007",
          "null",
          "<b>&amp;</b>",
          "- [a], {b}, *c, !d, |");

  /// Texts that only a payload or a description may contain.
  private static final List<String> FREE_TEXTS =
      List.of("one\\r\\ntwo\\nEOF\\n", "\\t\\u001b\\u007f\\u0085\\u2028\\u202e", "Grüße 😀", "");

  private static final List<String> NUMBERS =
      List.of("1234567890123456789", "19.90", "-0.0", "1.0e400", "1E+2", "true", "[]", "{}");

  /// The first two are the same local time in Europe/Berlin.
  private static final List<String> TIMES =
      List.of("2037-10-25T00:30:00.500Z", "2037-10-25T01:30:00.001Z", "2037-03-29T01:00:00Z");

  private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "+05:45");

  private final Random random;
  private List<String> members = new ArrayList<>();
  private int count;

  GeneratedJobs(long seed) {
    random = new Random(seed);
  }

  /// Returns a job whose payload contains every awkward value, as a key and as a value.
  static String withAwkwardText() {
    List<String> payload = new ArrayList<>();
    TEXTS.forEach(text -> payload.add("\"%s\":[\"%s\"]".formatted(text, text)));
    FREE_TEXTS.forEach(text -> payload.add("\"%s\":\"%s\"".formatted(text, text)));
    payload.add(
        "\"%s\":[[%s],{\"a\":null}]".formatted("k".repeat(1100), String.join(",", NUMBERS)));
    return "{\"timestamp\":\"%s\",\"payload\":{%s}}"
        .formatted(TIMES.getFirst(), String.join(",", payload));
  }

  /// Returns the next job. Successive jobs cycle through the kinds of schedule. A dependent job
  /// needs the first job to be stored as `generated-0`.
  String next() {
    members = new ArrayList<>();
    text("name", NAME);
    addSchedule(count++ % 7);
    boolean isWebhook = random.nextInt(4) > 0;
    if (isWebhook) {
      addWebhook();
    } else {
      text("handler", "resize");
      maybeText("heartbeat_timeout", "PT7.5S");
    }
    if (!isWebhook || random.nextBoolean()) {
      text("queue", "generated");
      maybe("priority", "0", "9");
      maybeText("concurrency_key", "customer: 7");
    }
    if (isWebhook && random.nextInt(4) == 0) {
      text("payload_base64", "AP8NCg==");
    } else {
      String object = "{\"mark\":\"%s\",\"2\":%s,\"1\":null}".formatted(PAYLOAD_MARK, json(2));
      members.add("\"payload\":" + (random.nextInt(4) == 0 ? json(2) : object));
    }
    addPolicies();
    maybe("labels", "{\"b\":\"%s\",\"10\":\"%s\",\"2\":\"\"}".formatted(pick(TEXTS), pick(TEXTS)));
    maybeText("description", pick(TEXTS) + pick(FREE_TEXTS));
    return "{" + String.join(",", members) + "}";
  }

  private void addSchedule(int kind) {
    if (kind == 0) {
      text("timestamp", pick(TIMES));
      return;
    }
    if (kind == 5) {
      members.add("\"manual\":true");
      return;
    }
    if (kind == 6) {
      members.add("\"after\":[\"generated-0\"]");
      maybeText("after_outcome", "any", "failed");
      maybeText("delay", "PT0.5S", "PT90M");
      return;
    }
    text("start_date", pick(TIMES));
    if (kind == 4) {
      text("fixed_delay", "PT90.5S");
      return;
    }
    switch (kind) {
      case 1 -> {
        boolean isQuartz = random.nextBoolean();
        text(
            "cron_expression",
            isQuartz ? "0 0 9 ? * MON" : pick(List.of("30 2 * * *", "*/5 * * * *")));
        text("cron_dialect", isQuartz ? "quartz" : "unix");
        maybeText("dst_gap", "skip");
        maybeText("dst_overlap", "once", "twice");
      }
      case 2 -> text("interval", pick(List.of("PT90.5S", "P1D", "P1M")));
      default -> text("rrule", "FREQ=MONTHLY;BYDAY=MO,TU;BYSETPOS=-1");
    }
    maybeText("time_zone", pick(ZONES));
    maybeText("last_date", "2040-01-01T00:00:00.999Z");
    maybe("max_occurrences", "9007199254740992", "3");
    maybe("exclude", "{\"yearly\":[\"12-25\"],\"hours\":[{\"from\":\"22:00\",\"to\":\"23:00\"}]}");
    maybeText("jitter", "PT0.25S");
    maybe("pause_after_failures", "3");
  }

  private void addWebhook() {
    text("webhook_url", "http://127.0.0.1:9/a%20b?c='d'&e=$f");
    maybeText("webhook_method", "PUT", "PATCH");
    maybe(
        "webhook_headers",
        "{\"X-B\":\"%s\",\"X-A\":\"{secret:token}\"}".formatted(pick(TEXTS).strip()));
    maybeText("webhook_body", "raw");
    maybeText("timeout", "PT1.001S", "PT1H");
    maybeText("signing_secret", "signing");
    if (random.nextBoolean()) {
      text("completion", "callback");
      maybeText("work_timeout", "PT72H");
    }
    maybe(
        "oauth2",
        "{\"token_url\":\"http://127.0.0.1:9/token\",\"client_id\":\"a b\",\"client_secret\":\"{secret:s}\"}");
  }

  private void addPolicies() {
    maybeText("misfire_policy", "fire_all", "skip");
    maybeText("misfire_max_age", "PT10.5S");
    maybeText("overlap_policy", "allow", "queue", "replace");
    maybeText("delivery", "at_most_once");
    maybe(
        "retry",
        "{\"max_attempts\":7,\"multiplier\":1.1,\"jitter\":\"none\",\"initial_backoff\":\"PT0.001S\"}",
        "{\"on\":[\"default\",\"404\",\"500-504\"]}");
    maybe(
        "on_failure",
        "\"none\"",
        "{\"url\":\"http://127.0.0.1:9/f\",\"format\":\"slack\",\"headers\":{\"A\":\"b\"}}");
    maybeText("on_success", "http://127.0.0.1:9/s");
  }

  private String json(int depth) {
    return switch (random.nextInt(depth == 0 ? 3 : 5)) {
      case 0 -> pick(NUMBERS);
      case 1 -> '"' + pick(TEXTS) + '"';
      case 2 -> '"' + pick(FREE_TEXTS) + '"';
      case 3 -> "[" + json(depth - 1) + ",null," + json(depth - 1) + "]";
      default -> "{\"%s\":%s,\"z\":%s}".formatted(pick(TEXTS), json(depth - 1), json(depth - 1));
    };
  }

  private String pick(List<String> values) {
    return values.get(random.nextInt(values.size()));
  }

  private void text(String name, String value) {
    members.add("\"%s\":\"%s\"".formatted(name, value));
  }

  private void maybeText(String name, String... values) {
    if (random.nextBoolean()) {
      text(name, pick(List.of(values)));
    }
  }

  private void maybe(String name, String... jsonValues) {
    if (random.nextBoolean()) {
      members.add("\"%s\":%s".formatted(name, pick(List.of(jsonValues))));
    }
  }
}
