package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.Explanation;
import io.scheduleddb.testkit.checker.OpenApiValidator;
import io.scheduleddb.web.endpoint.OpenApiEndpoint;
import io.scheduleddb.web.http.Endpoint;
import io.scheduleddb.web.job.JobFields;
import io.scheduleddb.web.job.SimulationForm;
import io.scheduleddb.web.resource.ExclusionFields;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/// Compares the OpenAPI file with the server's endpoint and field tables, and with its responses.
final class OpenApiEndpointTest {
  private static final Map<String, Object> FILE =
      new Yaml(new SafeConstructor(new LoaderOptions())).load(OpenApiEndpoint.text());

  @SuppressWarnings("unchecked")
  private static Map<String, Object> at(String... path) {
    Map<String, Object> node = FILE;
    for (String name : path) {
      node = (Map<String, Object>) Objects.requireNonNull(node.get(name), name);
    }
    return node;
  }

  @Test
  void namesThePathsMethodsAndParametersOfTheServer() {
    Set<String> served = new TreeSet<>();
    for (Endpoint endpoint : EndpointTable.api()) {
      served.add(endpoint.route() + new TreeSet<>(endpoint.query()));
    }
    Set<String> documented = new TreeSet<>();
    for (String path : at("paths").keySet()) {
      for (String method : at("paths", path).keySet()) {
        if (!method.equals("parameters")) {
          documented.add(method.toUpperCase(Locale.ROOT) + " " + path + query(path, method));
        }
      }
    }
    assertEquals(documented, served);
  }

  @Test
  void listsTheErrorsThatBodiesAndPathVariablesCanCause() {
    for (String path : at("paths").keySet()) {
      for (String method : at("paths", path).keySet()) {
        if (!method.equals("parameters")) {
          Set<String> documented = at("paths", path, method, "responses").keySet();
          boolean body = at("paths", path, method).containsKey("requestBody");
          assertTrue(!body || documented.containsAll(Set.of("400", "413", "415")), path);
          assertTrue(!path.contains("{") || documented.contains("404"), path);
        }
      }
    }
  }

  @SuppressWarnings("unchecked")
  private static Set<String> query(String path, String method) {
    TreeSet<String> names = new TreeSet<>();
    var parameters =
        (List<Map<String, Object>>) at("paths", path, method).getOrDefault("parameters", List.of());
    for (Map<String, Object> given : parameters) {
      String ref = (String) given.get("$ref");
      Map<String, Object> parameter = ref == null ? given : at(ref.substring(2).split("/"));
      if ("query".equals(parameter.get("in"))) {
        names.add(String.valueOf(parameter.get("name")));
      }
    }
    return names;
  }

  @Test
  void namesTheFieldsThatAreRead() {
    assertEquals(
        new TreeSet<>(JobFields.TABLE.keySet()),
        new TreeSet<>(at("components", "schemas", "JobRequest", "properties").keySet()));
    var simulation = (List<?>) at("components", "schemas", "SimulationRequest").get("allOf");
    assertEquals(
        Set.copyOf(SimulationForm.TABLE.keySet()),
        ((Map<?, ?>) ((Map<?, ?>) simulation.getLast()).get("properties")).keySet());
    assertEquals(
        new TreeSet<>(SimulationForm.ReceiverForm.TABLE.keySet()),
        at("components", "schemas", "SimulatedReceiver", "properties").keySet());
    assertEquals(
        new TreeSet<>(JobFields.namesOfRetries()),
        new TreeSet<>(at("components", "schemas", "RetryRequest", "properties").keySet()));
    assertEquals(
        new TreeSet<>(ExclusionFields.TABLE.keySet()),
        new TreeSet<>(at("components", "schemas", "Exclusions", "properties").keySet()));
    for (String calendar : List.of("Calendar", "CalendarRequest")) {
      var fields = new HashMap<>(at("components", "schemas", calendar, "properties"));
      fields.keySet().retainAll(ExclusionFields.TABLE.keySet());
      assertEquals(at("components", "schemas", "Exclusions", "properties"), fields);
    }
  }

  @Test
  void namesEveryKindOfProblem() {
    List<String> types = Arrays.stream(Problem.Kind.values()).map(Problem.Kind::type).toList();
    assertEquals(types, known("Problem", "type"));
  }

  @Test
  void namesEveryProblemCode() {
    Stream<Problem> specific = Arrays.stream(Problem.Code.values()).map(c -> Problem.of(c, ""));
    Stream<Problem> general = Arrays.stream(Problem.Kind.values()).map(k -> Problem.of(k, ""));
    assertEquals(
        Stream.concat(specific, general).map(Problem::codeText).toList(), known("Problem", "code"));
  }

  @Test
  void namesEveryVerdictAndReason() {
    assertEquals(
        Arrays.stream(Explanation.Verdict.values()).map(v -> v.text()).toList(),
        known("Explanation", "verdict"));
    assertEquals(
        Arrays.stream(Explanation.Code.values()).map(c -> c.text()).toList(),
        known("ExplanationReason", "code"));
  }

  private static Object known(String schema, String field) {
    return at("components", "schemas", schema, "properties", field).get("x-extensible-enum");
  }

  @Test
  @Tag("extended")
  void examplesMatchTheirSchemas() {
    assertEquals(List.of(), new OpenApiValidator(OpenApiEndpoint.text()).wrongExamples());
  }

  /// In a YAML flow mapping, a comma in unquoted text starts another field without a value.
  @Test
  void noDescriptionIsSplitAtAComma() {
    at("paths").forEach((path, item) -> checkValues(path, item));
    at("components").forEach((kind, parts) -> checkValues(kind, parts));
  }

  private static void checkValues(String at, Object node) {
    if (node instanceof Map<?, ?> fields && !at.endsWith("/example")) {
      fields.forEach((name, value) -> {
        assertTrue(value != null, at + ": " + name);
        checkValues(at + "/" + name, value);
      });
    } else if (node instanceof List<?> elements) {
      elements.stream().filter(Objects::nonNull).forEach(each -> checkValues(at, each));
    }
  }

  /// `PUT` either reads or ignores every field that `GET` returns.
  @Test
  void everyFieldOfAJobCanBeSentBack() {
    var shown = new TreeSet<>(at("components", "schemas", "Job", "properties").keySet());
    shown.removeAll(JobFields.TABLE.keySet());
    assertEquals(new TreeSet<>(JobSchema.SHOWN), shown);
  }

  @Test
  void describesTheResponses() {
    try (RunningServer server = RunningServer.serving()) {
      String once =
          server.create("{\"id\":\"a\",\"timestamp\":1,\"webhook_url\":\"http://h\"}").body();
      fits("Job", once);
      fits("Calendar", server.put("/calendars/c", "application/json", "{}").body());
      fits(
          "Job",
          server
              .create(
                  "{\"id\":\"b\",\"cron_expression\":\"@daily\",\"webhook_url\":\"http://h\","
                      + "\"exclude_calendars\":[\"c\"],\"exclude\":{\"yearly\":[\"12-25\"]},"
                      + "\"start_date\":1,\"last_date\":2e9,\"max_occurrences\":1,\"payload\":[],"
                      + "\"webhook_headers\":{\"a\":\"b\"},\"labels\":{\"a\":\"b\"},"
                      + "\"description\":\"d\"}")
              .body());
      fits("CalendarPage", server.get("/calendars").body());
      fits("BatchResult", server.post("/jobs/batch", "[7]").body());
      fits("JobState", server.get("/jobs/a/status").body());
      fits("ExecutionPage", server.get("/jobs/a/executions").body());
      fits("Explanation", server.get("/jobs/a/explain?at=1").body());
      fits(
          "Simulation",
          server
              .post(
                  "/simulate",
                  "{\"delay\":\"1s\",\"webhook_url\":\"http://h\",\"to\":1770000000,\"queue\":\"q\"}")
              .body());
      fits("JobPage", server.get("/jobs?limit=1").body());
      fits("Health", server.get("/health").body());
      fits("Probe", server.get("/health/ready").body());
      fits("Cluster", server.get("/debug/cluster").body());
      fits(
          "ZoneImpact",
          server
              .send(
                  server
                      .request("/admin/tz-impact")
                      .header("Authorization", "Bearer " + RunningServer.TOKEN))
              .body());
      fits("Problem", server.get("/jobs/none").body());
      fits("Placed", server.post("/jobs/a/trigger", "").body());
      fits("SettledPage", server.get("/executions?limit=1").body());
      fits("Redelivered", server.post("/executions/redeliver", "").body());
      fits("Backfilled", server.post("/jobs/b/backfill", "{\"from\":1767225600}").body());
      fits("Cancelled", server.post("/jobs/b/cancel", "{\"reason\":\"r\"}").body());
      assertEquals(OpenApiEndpoint.text(), server.get("/openapi.yaml").body());
    }
  }

  /// Asserts that every member is described and every required one is present. JSON is valid YAML.
  @SuppressWarnings("unchecked")
  private static void fits(String schema, String json) {
    Map<String, Object> reply = new Yaml(new SafeConstructor(new LoaderOptions())).load(json);
    Set<String> known = at("components", "schemas", schema, "properties").keySet();
    assertTrue(known.containsAll(reply.keySet()), schema + ": " + json);
    var required =
        new ArrayList<>((List<String>) at("components", "schemas", schema).get("required"));
    required.removeAll(reply.keySet());
    assertEquals(List.of(), required, schema + ": " + json);
  }
}
