package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.sdk.TestDatabase;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/// Compares the outbox's checks with the server's.
class OutboxValidationIT extends OutboxTestBase {
  private final List<String> disagreements = new ArrayList<>();

  private void compare(String field, NewJob job) throws SQLException {
    String server = null;
    String local = null;
    try {
      NODE.client().jobs().preview(job);
    } catch (ApiException e) {
      server = e.getMessage();
    }
    try {
      outbox.create(connection, job);
    } catch (IllegalArgumentException e) {
      local = e.getMessage();
    }
    if ((server == null) != (local == null) || (local != null && !local.contains(field))) {
      disagreements.add("%s: server: %s; outbox: %s%n".formatted(field, server, local));
    }
  }

  private void compareValues(String field, Object... values) throws SQLException {
    for (Object value : values) {
      NewJob job =
          switch (field) {
            case "handler", "work_timeout", "heartbeat_timeout" -> worker();
            case "fixed_delay", "interval", "timestamp", "cron_expression", "after" ->
                job(HOUR).set("delay", null);
            default -> job(HOUR).set("delay", null).set("interval", "PT48H");
          };
      compare(
          field,
          field.startsWith("retry.")
              ? job.set("retry", Map.of(field.substring("retry.".length()), value))
              : job.set(field, value));
    }
  }

  private static NewJob worker() {
    return NewJob.in(HOUR).queue("mail").handler("remind");
  }

  @Test
  void aDelayCanHaveAnyOfTheServersNotations() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    for (String delay : List.of("1h", "90 minutes", "1d 2h", "01:30:00", "P1W", "1500ms")) {
      NewJob job = job(HOUR).set("delay", delay);
      String id = outbox.create(connection, job);
      commitAndFlush();
      assertEquals(NODE.client().jobs().create(job).nextDue().orElseThrow(), nextDue(id), delay);
    }
    assertThrows(
        IllegalArgumentException.class,
        () -> outbox.create(connection, job(HOUR).set("delay", "1M")));
  }

  @Test
  void hasTheLimitsOfTheServersSchema() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    List<JsonObject> fields =
        NODE.client().send(ApiRequest.get("/job-schema")).json().objects("fields");
    assertFalse(fields.isEmpty());
    for (JsonObject field : fields) {
      String name =
          field.string("group").map(group -> group + ".").orElse("")
              + field.string("name").orElseThrow();
      // The outbox converts a delay, so the server never sees these two.
      if (!name.equals("delay") && !name.equals("max_delay")) {
        compareValues(name, boundaries(field).toArray());
        if ("duration".equals(field.value("type"))) {
          compareValues(name, "", "none", "30", 30, 0);
        }
      }
    }
    assertEquals(List.of(), disagreements);
  }

  private static List<?> boundaries(JsonObject field) {
    return switch (field.string("type").orElseThrow()) {
      case "integer", "number" -> {
        long min = field.integer("minimum").orElseThrow();
        long max = field.integer("maximum").orElseThrow();
        yield List.of(min - 1, min, max, max + 1);
      }
      case "duration" -> {
        Duration min = field.duration("minimum").orElseThrow();
        Duration max = field.duration("maximum").orElseThrow();
        yield Stream.of(min.minusMillis(1), min, min.plusNanos(1), max, max.plusMillis(1))
            .<Object>flatMap(each ->
                Stream.of(each.toString(), each.toSeconds() + "s" + each.toMillisPart() + "ms"))
            .toList();
      }
      case "text" ->
          List.of("x".repeat(field.integer("max_length").orElseThrow().intValue() + 1), "a\0");
      case "name" -> List.of("", "send mail", "x".repeat(129));
      case "names" -> List.of(List.of(), List.of("a b"));
      default -> List.of();
    };
  }

  @Test
  void agreesOnPayloadsAndCalls() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    String url = NODE.receiver().url("/call");
    compareValues(
        "payload",
        "x".repeat(262_142),
        "x".repeat(262_143),
        "é".repeat(131_071),
        "é".repeat(131_072),
        "\n".repeat(43_690),
        "\n".repeat(43_691),
        "\\n".repeat(87_380),
        "\b".repeat(131_071),
        "\1".repeat(43_691));
    for (int levels : List.of(31, 32)) {
      compare("payload", job(HOUR).payloadJson("[".repeat(levels) + "]".repeat(levels)));
    }
    for (int bytes : List.of(262_144, 262_145)) {
      compareValues("payload_base64", Base64.getEncoder().encodeToString(new byte[bytes]));
    }
    for (String field : List.of("webhook_url", "on_failure")) {
      compareValues(
          field,
          "no-url",
          "http://",
          " " + url,
          url + "/é?a=b@c",
          url + "#top",
          url + "/a b",
          url.replace("//", "//user:password@"),
          "http://" + url);
    }
    compareValues("webhook_method", "put", "TRACE");
    compareValues(
        "webhook_headers",
        Map.of("Host", "a"),
        Map.of("Hostname", "é"),
        Map.of("a b", "c"),
        Map.of("A", "b\nc"),
        Map.of("A", " b"));
    compareValues(
        "labels", Map.of("a/b", "x".repeat(256)), Map.of("a", "x".repeat(257)), Map.of("a b", "c"));
    compareValues("name", "", "x".repeat(200), "\uD83D\uDE00", "\uD83D");
    compareValues("concurrency_key", "", "x".repeat(256));
    compareValues("timeout", "1m30s");
    compare("concurrency_key", worker().set("concurrency_key", ""));
    compare("concurrency_key", worker().set("concurrency_key", "x".repeat(256)));
    compare("queue", worker().set("queue", null));
    compare("queue", worker().set("handler", null));
    compare("webhook_url", worker().webhookUrl(url));
    compare("timeout", worker().set("timeout", "PT1S"));
    compare("timeout", worker().set("timeout", "PT0S"));
    compare("work_timeout", job(HOUR).set("work_timeout", "PT1H"));
    assertEquals(List.of(), disagreements);
  }

  @Test
  void agreesOnTheNotationsOfDurations() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    String values =
        "1s|40d|5w|P4W|P5W|1.5h|PT1.5H|pt0.01m|4 seconds|1 hour and 30 min|2 Days, 3 hrs|00:00:04|01:30:00|1.06:00:00|31 days, 0:00:00|01:30|5M|P1M|P|-5m|5.0001s|1s1h| 5m ";
    for (String field : List.of("heartbeat_timeout", "work_timeout")) {
      compareValues(field, (Object[]) values.split("\\|"));
    }
    compareValues("interval", "500ms", "1 month", "P1Y", "2w", "P520W", "4000d");
    compare("timeout", worker().set("timeout", "0s"));
    compare(
        "max_backoff", worker().set("retry", Map.of("initial_backoff", "1m", "max_backoff", "5s")));
    assertEquals(List.of(), disagreements);
  }

  @Test
  void agreesOnSchedules() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    compareValues(
        "cron_expression",
        "",
        "nonsense",
        "0 0 9 * * *",
        "60 * * * *",
        "0 24 * * *",
        "0 0 0 * *",
        "*/0 * * * *",
        "*/60 * * * *",
        "5/60 * * * *",
        "@daily",
        "CRON_TZ=Europe/Berlin 0 9 * * *",
        "10~20 22-2 L-3,15W JAN-JUL 5L,4#5",
        " 0  9 * * Monday ");
    for (String dialect : List.of("spring", "quartz")) {
      for (String cron :
          List.of(
              "0 9 * * *", "0 0 9 ? * 7", "0 0 9 ? * 8", "0 0 9 1 * ? 2030", "0 */60 * * * ?")) {
        compare("cron_expression", NewJob.cron(cron, ZoneOffset.UTC).set("cron_dialect", dialect));
      }
    }
    compareValues("interval", "PT0.5S", "PT1S", "P1M", "P0D", "15m");
    compareValues(
        "timestamp", Instant.EPOCH.toString(), "1969-01-01T00:00:00Z", Instant.MAX.toString());
    compare("schedule", job(HOUR).set("interval", "PT1H"));
    compare("pause_after_failures", job(HOUR).set("pause_after_failures", 1));
    compare("max_occurrences", job(HOUR).maxOccurrences(2));
    compare("after", NewJob.after("a").id("a"));
    assertEquals(List.of(), disagreements);
  }
}
