package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.Json;
import jakarta.json.JsonException;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.json.stream.JsonParser;
import java.io.IOException;
import java.io.StringReader;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Previews every JSON job in the manual, including those of pages that no test runs. `GuideIT` and
/// the TypeScript SDK's `manual.test.ts` check the other requests of the pages that they run.
@Tag("extended")
final class ManualWarningsTest {
  private static final Pattern OBJECT_START = Pattern.compile("\\{\\s*\"");
  private static final int MIN_VALID_JOBS = 20;

  @Test
  void noJobInTheManualWarns() throws IOException, InterruptedException {
    List<String> warnings = new ArrayList<>();
    int valid = 0;
    try (RunningServer server = RunningServer.serving();
        HttpClient client = HttpClient.newHttpClient();
        Stream<Path> files = Files.walk(Path.of("../../docs"))) {
      for (Path page : files.filter(file -> file.toString().endsWith(".md")).toList()) {
        for (String job : jobs(Files.readString(page))) {
          HttpRequest request =
              server
                  .request("/jobs?dry_run=true")
                  .header("Content-Type", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(job))
                  .build();
          HttpResponse<String> response =
              client.send(request, HttpResponse.BodyHandlers.ofString());
          valid += response.statusCode() == 200 ? 1 : 0;
          // A page stores its secrets with other requests.
          response.headers().allValues("Warning").stream()
              .filter(text -> !text.contains("until you store it"))
              .forEach(text -> warnings.add(page + ": " + job + ": " + text));
        }
      }
    }
    assertTrue(valid >= MIN_VALID_JOBS, "valid jobs: " + valid);
    assertEquals(List.of(), warnings);
  }

  private static List<String> jobs(String page) {
    return OBJECT_START
        .matcher(page)
        .results()
        .map(match -> firstObject(page.substring(match.start())))
        .filter(object -> object.containsKey("webhook_url") || object.containsKey("handler"))
        .map(JsonObject::toString)
        .toList();
  }

  private static JsonObject firstObject(String text) {
    try (JsonParser parser = Json.createParser(new StringReader(text))) {
      parser.next();
      return parser.getObject();
    } catch (JsonException e) {
      return JsonValue.EMPTY_JSON_OBJECT; // Shown output is often abbreviated.
    }
  }
}
