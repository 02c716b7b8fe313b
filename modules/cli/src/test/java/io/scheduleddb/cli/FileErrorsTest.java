package io.scheduleddb.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/// Checks that commands send files unchanged, and report their mistakes with line numbers.
class FileErrorsTest extends CommandLineTest {
  @TempDir Path folder;

  private String file(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text).toString();
  }

  private void assertError(String message) {
    assertTrue(err().contains(message), this::err);
  }

  @Test
  void applyRejectsAMappingInPlaceOfAListBeforeItPrunes() throws IOException {
    String file = file("a.yaml", "queues:\n  mail:\n    concurrency: 1\njobs:\n  - id: a\n");
    assertEquals(65, run("apply", "-f", file));
    assertError("a.yaml, line 1: queues must be a list, but is a mapping");
    file("b.yaml", "queues: []\njobs:\n  id: b\n  interval: 1h\n");
    file("a.yaml", "id: a\ninterval: 1h\n");
    assertEquals(65, run("apply", "-f", folder.toString(), "--set", "s", "--prune"));
    assertError("b.yaml, line 2: jobs must be a list");
    assertEquals(List.of(), requests);
  }

  @Test
  void applyReportsEveryWrongItemAndUnknownKey() throws IOException {
    String file = file("a.json", "{\"jobs\": [\n  \"a\",\n  {\"name\": \"b\"}],\n \"queus\": []}");
    assertEquals(65, run("apply", "-f", file));
    assertError("a.json, line 2: a job must be a mapping");
    assertError("a.json, line 3: a job is missing the required field id");
    assertError("a.json, line 4: unknown field \"queus\"");
  }

  @Test
  void fieldErrorsFromTheServerGetLineNumbers() throws IOException {
    String problem =
        "400 {\"detail\":\"d\",\"errors\":[{\"pointer\":\"/retry/attempts\",\"detail\":\"is unknown\"}]}";
    responses.put("PUT /jobs/a?dry_run=true", problem);
    responses.put("POST /jobs", problem);
    String file = file("a.yaml", "# Jobs\n- id: a\n  retry:\n    jitter: none\n    attempts: 3\n");
    assertEquals(1, run("apply", "-f", file));
    assertError("a.yaml, line 5: job/a: /retry/attempts is unknown");
    assertEquals(1, run("jobs", "create", "-f", file));
    assertError("a.yaml, line 5: the job: /retry/attempts is unknown");
  }

  private void assertInvalidJson(String json, String reason) throws IOException {
    assertEquals(65, run("apply", "-f", file("a.json", json)));
    assertError("a.json, line 2: not valid JSON: " + reason);
  }

  @Test
  void commonMistakesInJsonAreNamed() throws IOException {
    assertInvalidJson("{\"id\": \"a\",\n}", "expected another key or value");
    assertInvalidJson("{\n// comment\n}", "JSON doesn't allow comments");
    assertInvalidJson("{\n'id': 1}", "strings need double quotes");
    assertInvalidJson("{\n\u201cid\u201d: 1}", "unexpected character \u201c");
    assertInvalidJson("{\n\"id\": \"a", "the text ends before");
    assertInvalidJson("{\"id\": \"a\"}\n}", "unexpected content after");
  }

  @Test
  void aBadLineOfJsonLinesIsNamed() throws IOException {
    assertEquals(65, run("jobs", "create", "-f", file("jobs", "{}\n\n{}\n{\"id\" 1}\n")));
    assertError("jobs, line 4: not valid JSON");
  }

  @Test
  void payloadNumbersPassThroughApplyAndEditUnchanged() throws IOException {
    String payload = "{\"a\":98765432109876.54321,\"b\":19.90,\"c\":1e3,\"d\":0.0000001}";
    String job = "{\"id\":\"a\",\"name\":\"old\",\"payload\":" + payload + "}";
    responses.put("GET /jobs/a", job);
    responses.put("PUT /jobs/a?dry_run=true", "{\"job\":" + job + "}");
    responses.put("PUT /jobs/a", job);
    assertEquals(0, run("jobs", "get", "a", "-o", "yaml"));
    assertEquals(0, run("apply", "-f", file("a.yaml", out())), this::err);
    assertEquals("job/a unchanged\n", out());
    assertEquals("PUT /jobs/a?dry_run=true " + job, requests.getLast());
    environment.put("EDITOR", "f() { text=$(sed s/old/new/ \"$1\"); echo \"$text\" >\"$1\"; }; f");
    assertEquals(0, run("jobs", "edit", "a"), this::err);
    assertEquals("PUT /jobs/a " + job.replace("old", "new"), requests.getLast());
  }

  @Test
  void applyDetectsANullMemberOfAPayload() throws IOException {
    responses.put("GET /jobs/a", "{\"id\":\"a\",\"payload\":{\"a\":1}}");
    String job = "{\"id\":\"a\",\"payload\":{\"a\":1,\"b\":null}}";
    responses.put("PUT /jobs/a?dry_run=true", "{\"job\":" + job + "}");
    assertEquals(0, run("apply", "--dry-run", "-f", file("a.json", job)), this::err);
    assertTrue(out().startsWith("job/a changed"), this::out);
  }

  @Test
  void aBodyFileIsSentAsBase64() throws IOException {
    Path body = Files.write(folder.resolve("body"), new byte[] {0, -1, 13, 10});
    run("jobs", "create", "--in", "1h", "--body-file", body.toString());
    assertEquals(
        "POST /jobs {\"delay\":\"1h\",\"payload_base64\":\"AP8NCg==\"}", requests.getFirst());
  }

  private void assertConfigurationError(String yaml, String message) throws IOException {
    environment.put("SCHEDULED_DB_CONFIG", file("config.yaml", yaml));
    assertEquals(65, run("contexts", "list"));
    assertEquals(1, err().lines().count(), this::err);
    assertError("config.yaml, line " + message);
    assertFalse(err().contains("hunter2"), this::err);
  }

  @Test
  void theConfigurationFileIsCheckedStrictly() throws IOException {
    assertConfigurationError(
        "current: p\ncontexts:\n  p: https://h\n", "3: context \"p\" must be a mapping with url");
    assertConfigurationError(
        "contexts:\n  p:\n    url: h\n    key-file: k\n", "4: unknown field \"key-file\"");
    assertConfigurationError(
        "contexts:\n  p:\n    key: hunter2\n",
        "2: context \"p\" is missing the required field url");
    assertConfigurationError("contexts:\n  p: {url: a}\n  p: {url: b}\n", "3: duplicate key \"p\"");
    assertConfigurationError("contexts:\n- url: a\n", "1: contexts must be a mapping");
    assertConfigurationError("context: {}\n", "1: unknown field \"context\"");
    assertConfigurationError("contexts:\n  p:\n    key: \"hunter2\n", "3: not valid YAML");
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void theCommandsFileRejectsDuplicateKeys() throws IOException {
    String file =
        file("commands.json", "{\"commands\":{\"a\":{\"run\":\"x\"},\n\"a\":{\"run\":\"y\"}}}");
    assertEquals(65, run("run-commands", "--config", file), this::err);
    assertError("commands.json, line 2: duplicate key \"a\"");
  }
}
