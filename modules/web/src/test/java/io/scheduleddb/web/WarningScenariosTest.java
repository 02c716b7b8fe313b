package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.TestInstance;

/// Runs the scenarios in `warnings/`, each in its own namespace. The first starts on 2026-01-02.
///
/// Blank lines separate scenarios, which start with `# NAME`. A line is either `advance SECONDS`,
/// `work ACTION BODY; ...`, which leases a job and sends those reports, or `METHOD PATH BODY`. A
/// request must succeed without a warning, unless it ends with `=> TEXT`, a part of its only one.
@Tag("extended")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class WarningScenariosTest {
  private final HttpWorker http = new HttpWorker(KeyedClient.administrator());
  private int scenarios;
  private String namespace = "";
  private String lastExecution = "";

  @AfterAll
  void stop() {
    http.client().close();
  }

  @TestFactory
  List<DynamicTest> onlyProbableMistakesWarn() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (String file : List.of("mistakes.txt", "correct.txt", "advice.txt")) {
      for (String text :
          Files.readString(Path.of("src/test/resources/warnings", file)).split("\n\n", -1)) {
        List<String> lines = text.lines().toList();
        tests.add(DynamicTest.dynamicTest(lines.getFirst(), () -> run(lines)));
      }
    }
    return tests;
  }

  private void run(List<String> lines) {
    namespace = "/namespaces/n" + scenarios++;
    http.send(201, "PUT", namespace, "{}");
    assertAll(lines.stream().skip(1).map(line -> () -> runLine(line)));
  }

  private void runLine(String line) {
    String[] words = line.split(" ", 2);
    switch (words[0]) {
      case "advance" -> http.advance(Long.parseLong(words[1]));
      case "work" -> work(words[1]);
      default -> request(line);
    }
  }

  private void work(String reports) {
    http.advance(1);
    String poll = "{'worker':'w','handlers':['h'],'wait':'0s','resumable':true}";
    JsonObject lease =
        http.send(200, "POST", namespace + "/queues/q/leases", poll)
            .getJsonArray("leases")
            .getJsonObject(0);
    lastExecution = HttpWorker.path(lease);
    for (String report : reports.split("; ", -1)) {
      String[] words = report.split(" ", 2);
      http.report(200, lease, words[0], words[1]);
    }
  }

  private void request(String line) {
    String[] sides =
        line.replace("WORKER", "'queue':'q','handler':'h'")
            .replace("HOOK", "'webhook_url':'http://receiver.test/'")
            .replace("EXECUTION", lastExecution)
            .split(" => ", 2);
    String[] words = sides[0].split(" ", 3);
    HttpResponse<String> response = http.client().send(words[0], namespace + words[1], words[2]);
    assertEquals(2, response.statusCode() / 100, line + ": " + response.body());
    List<String> warnings = response.headers().allValues("Warning");
    assertEquals(sides.length - 1, warnings.size(), line + ": " + warnings);
    warnings.forEach(text -> assertTrue(text.contains(sides[1]), line + ": " + text));
  }
}
