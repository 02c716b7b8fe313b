package io.scheduleddb.sdk.contract;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/// Runs the scenarios of `src/test/contract/resumable.yaml` with the worker of each SDK. The
/// workers share the node and its clock, so they go through a scenario together. The property
/// `contract.workers` selects some of them, such as `java,typescript`.
@Tag("extended")
@Timeout(240)
class ResumableContractIT {
  private static final Path SCENARIOS = Path.of("src/test/contract/resumable.yaml");
  private static final String WORKERS =
      System.getProperty("contract.workers", "java,spring,typescript,python,python-embedded");

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt("2027-03-01T00:00:00Z");

  private final List<WorkerProcess> workers = new ArrayList<>();

  @TestFactory
  Stream<DynamicTest> everyWorkerPassesTheScenario(@TempDir Path folder) throws Exception {
    String missing =
        ExternalProgram.missing(ExternalProgram.NODE, ExternalProgram.NPM, ExternalProgram.PYTHON3);
    Assumptions.assumeTrue(missing == null, missing);
    for (String kind : Pattern.compile(",").splitAsStream(WORKERS).toList()) {
      workers.add(new WorkerProcess(kind, folder, NODE.url()));
    }
    // The clock waits only for workers that the node has seen.
    for (WorkerProcess worker : workers) {
      NODE.client().jobs().create(worker.job("first", "quick"));
      worker.awaitEvent("first 1 started");
    }
    List<Map<String, Object>> scenarios = new Yaml().load(Files.readString(SCENARIOS));
    Stream<DynamicTest> shared =
        IntStream.range(0, scenarios.size())
            .mapToObj(index ->
                DynamicTest.dynamicTest(
                    String.valueOf(scenarios.get(index).get("name")),
                    () -> run("scenario" + index, scenarios.get(index))));
    return Stream.concat(
        shared,
        Stream.of(DynamicTest.dynamicTest("jobs pass between all SDKs", this::callEachOther)));
  }

  /// Each SDK writes a payload for every other one, and reads its result.
  private void callEachOther() throws IOException {
    String text = "Zoë's \"日本\" 🎉";
    List<Run> runs = new ArrayList<>();
    for (WorkerProcess caller : workers) {
      for (WorkerProcess callee : workers) {
        var run = new Run(caller, "calls-" + callee.queue, Map.of());
        run.create(
            "",
            List.of(
                Map.of(
                    "call",
                    "other",
                    "queue",
                    callee.queue,
                    "job",
                    List.of(Map.of("step", caller.queue + " called"), Map.of("step", text)))));
        runs.add(run);
      }
    }
    NODE.advance(Duration.ofMinutes(1));
    for (Run run : runs) {
      run.apply(Map.of("result", text));
      for (WorkerProcess caller : workers) {
        run.check(true, run.effects().contains(caller.queue + " called"));
      }
    }
  }

  @AfterEach
  void stopWorkers() {
    workers.forEach(WorkerProcess::close);
  }

  private void run(String name, Map<String, Object> scenario) throws IOException {
    List<Run> runs = new ArrayList<>();
    for (WorkerProcess worker : workers) {
      runs.add(new Run(worker, name, mapOf(scenario.getOrDefault("job", Map.of()))));
    }
    try {
      runs.forEach(run -> run.create("", Objects.requireNonNull(scenario.get("program"))));
      for (Object each : (List<?>) Objects.requireNonNull(scenario.get("then"))) {
        Map<String, Object> item = mapOf(each);
        if (item.get("advance") instanceof String duration) {
          NODE.advance(Duration.parse(duration));
        }
        assertAll(
            scenario.get("name") + ": " + item, runs.stream().map(run -> () -> run.apply(item)));
      }
    } finally {
      // Open children would record their effects in the next scenario.
      NODE.client()
          .send(
              ApiRequest.post("/jobs/bulk")
                  .parameter("handler", "script")
                  .field("action", "cancel"));
    }
  }

  @SuppressWarnings("unchecked")
  private static Map<String, Object> mapOf(Object yaml) {
    return (Map<String, Object>) yaml;
  }

  /// One scenario with one worker.
  private static final class Run {
    private final WorkerProcess worker;
    private final String name;
    private final Map<String, Object> fields;
    private final int earlierEffects;

    Run(WorkerProcess worker, String name, Map<String, Object> fields) throws IOException {
      this.worker = worker;
      this.name = name;
      this.fields = fields;
      earlierEffects = effects().size();
    }

    void create(String suffix, Object program) {
      NewJob job = worker.job(name + suffix, "script").payload(program);
      for (var field : fields.entrySet()) {
        job = job.set(field.getKey(), field.getValue());
      }
      NODE.client().jobs().create(job);
    }

    void apply(Map<String, Object> item) throws IOException {
      for (var entry : item.entrySet()) {
        Object expected = entry.getValue();
        switch (entry.getKey()) {
          case "advance", "body" -> {}
          case "create" -> create("-second", expected);
          case "post" ->
              check(
                  item.getOrDefault("status", 200),
                  post(expected, item.getOrDefault("body", Map.of())));
          case "status" -> {
            if (!item.containsKey("post")) {
              check(expected, get("").value("status"));
            }
          }
          case "effects" -> check(expected, effects().stream().skip(earlierEffects).toList());
          case "result" ->
              check(List.of("completed", expected), outcomeWith(execution().value("result")));
          case "error" -> checkError(Pattern.compile(expected.toString()));
          default -> throw new IllegalArgumentException("unknown key: " + entry.getKey());
        }
      }
    }

    private void check(Object expected, Object actual) {
      assertEquals(
          expected, actual, () -> worker.queue + ": " + execution() + "\n" + worker.output());
    }

    private void checkError(Pattern expected) {
      List<JsonObject> attempts = execution().objects("attempts");
      check(List.of("failed", 1), outcomeWith(attempts.size()));
      String error = attempts.getFirst().string("error_message").orElse("");
      assertTrue(expected.matcher(error).find(), worker.queue + ": " + error);
    }

    private List<Object> outcomeWith(Object detail) {
      return List.of(
          execution().string("outcome").orElse("open"), Objects.requireNonNullElse(detail, "none"));
    }

    private int post(Object path, Object body) {
      try {
        return NODE.client()
            .send(ApiRequest.post("/jobs/" + worker.id(name) + path).body(body))
            .status();
      } catch (ApiException e) {
        return e.status();
      }
    }

    private JsonObject get(String path) {
      return NODE.client().send(ApiRequest.get("/jobs/" + worker.id(name) + path)).json();
    }

    private JsonObject execution() {
      return get(
          "/executions/"
              + get("/executions").objects("executions").getFirst().value("scheduled_at"));
    }

    /// Returns the recorded texts without their jobs and attempts.
    private List<String> effects() throws IOException {
      return Files.readAllLines(worker.folder.resolve("events")).stream()
          .map(line -> line.replaceFirst("\\S+ \\d+ ", ""))
          .toList();
    }
  }
}
