package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.sdk.TestDatabase;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Compares the outbox's checks with the server's dry run, on jobs from `job-options.json`.
class GeneratedOptionsIT extends OutboxTestBase {
  private static final long SEED = Long.getLong("seed", 1);

  private JsonObject options;
  private JsonObject values;

  @BeforeEach
  void readOptions() throws Exception {
    connect(TestDatabase.POSTGRESQL);
    options = JsonObject.parse(Files.readString(Path.of("src/test/resources/job-options.json")));
    values = options.object("values").orElseThrow();
  }

  @Test
  void theOptionsCoverEveryFieldOfTheServer() {
    assertEquals(
        List.of(),
        NODE.client().send(ApiRequest.get("/job-schema")).json().objects("fields").stream()
            .map(each ->
                each.string("group").map(group -> group + ".").orElse("")
                    + each.string("name").orElseThrow())
            .filter(name -> values.value(name) == null)
            .toList());
  }

  @Test
  void refusesExactlyTheJobsThatTheServerRejects() throws SQLException {
    NODE.client().jobs().create(job(HOUR).id("first"));
    NODE.client().send(ApiRequest.put("/calendars/holidays").field("dates", List.of("2095-01-01")));
    Random random = new Random(SEED);
    List<String> disagreements = new ArrayList<>();
    int accepted = 0;
    for (int i = 0; i < 4_000; i++) {
      NewJob job = generate(random);
      String server = serverProblem(job);
      String local = localProblem(job);
      accepted += server == null ? 1 : 0;
      boolean agrees =
          server == null
              ? local == null
              : local != null || needsServer(server + job.toJson(PayloadCodec.plain()));
      if (!agrees) {
        disagreements.add("%nserver: %s; outbox: %s".formatted(server, local));
      }
    }
    assertEquals(List.of(), disagreements.stream().distinct().toList());
    assertTrue(accepted > 500 && accepted < 3_500, "accepted: " + accepted);
  }

  @Test
  void passesAnUnknownFieldButNoUnknownKeyword() throws SQLException {
    assertNull(localProblem(job(HOUR).set("later", 1)));
    assertEquals(
        "invalid delivery \"exactly_once\": expected one of at_least_once, at_most_once",
        localProblem(job(HOUR).set("delivery", "exactly_once")));
  }

  private boolean needsServer(String problemAndJob) {
    return options.strings("needs_server").stream()
        .anyMatch(each -> Pattern.compile(each).matcher(problemAndJob).find());
  }

  private NewJob generate(Random random) {
    NewJob job = NewJob.fromJson(pick(random, options.objects("jobs")));
    Map<String, Object> retry = new LinkedHashMap<>();
    for (int changes = 1 + random.nextInt(3); changes > 0; changes--) {
      String field = pick(random, List.copyOf(values.asMap().keySet()));
      List<?> own = (List<?>) values.value(field);
      boolean isAny = own.isEmpty() || random.nextInt(5) == 0;
      List<?> candidates = isAny ? (List<?>) options.value("any_field") : own;
      Object value = pick(random, candidates);
      if (field.startsWith("retry.")) {
        retry.put(field.substring("retry.".length()), value);
        job.set("retry", retry);
      } else {
        job.set(field, value);
      }
    }
    return job;
  }

  private static <T> T pick(Random random, List<? extends T> elements) {
    return elements.get(random.nextInt(elements.size()));
  }

  private static String serverProblem(NewJob job) {
    try {
      NODE.client().jobs().preview(job);
      return null;
    } catch (ApiException | IllegalArgumentException e) {
      return e.getMessage();
    }
  }

  private String localProblem(NewJob job) throws SQLException {
    try {
      outbox.create(connection, job);
      return null;
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    }
  }
}
