package io.scheduleddb.system.effects;

import static io.scheduleddb.system.effects.Jsons.JSON;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class DifferencesTest {
  private static final String JOB = "GET /jobs/a";

  @Test
  void aChangedOrRemovedFieldIsADifference() {
    Recording released = recording(JOB, "{'body':{'status':'failed','paused':false}}");
    assertEquals(
        List.of("p 1 .body.status: \"failed\" -> \"pending\"", "p 1 .body.paused: false -> (none)"),
        new Differences(List.of(released))
            .between(released, recording(JOB, "{'body':{'status':'pending'}}")));
  }

  @Test
  void anAddedFieldIsADifferenceOnlyIfTheReleaseHadItInTheSamePlace() {
    Recording released = recording(JOB, "{'body':{}}");
    Differences differences =
        new Differences(
            List.of(
                released,
                recording("PUT /namespaces/team/jobs/b {}", "{'body':{'retrying':true}}"),
                recording("GET /queues/q", "{'body':{'order':'fair'}}")));
    assertEquals(
        List.of("p 1 .body.retrying: (none) -> true"),
        differences.between(
            released, recording(JOB, "{'body':{'retrying':true,'order':'fair','new':1}}")));
  }

  @Test
  void aMovedCallIsReportedWithoutTheCallsAfterIt() {
    Recording released = recording("advance 1d", calls("01:00", "02:00", "03:00"));
    assertEquals(
        List.of(
            "p 1 .calls[01:00 /up a attempt 1]: {…} -> (none)",
            "p 1 .calls[04:00 /up a attempt 1]: (none) -> {…}"),
        new Differences(List.of(released))
            .between(released, recording("advance 1d", calls("02:00", "03:00", "04:00"))));
  }

  @Test
  void aRepeatedCallIsADifference() {
    Recording released = recording("advance 1d", calls("01:00"));
    assertEquals(
        List.of("p 1 .calls[01:00 /up a attempt 1 again]: (none) -> {…}"),
        new Differences(List.of(released))
            .between(released, recording("advance 1d", calls("01:00", "01:00"))));
  }

  @Test
  void changingAnyValueOfARecordingIsADifference() throws IOException {
    Random random = new Random(1);
    List<Recording> recordings = Recording.readAll(RecordedRelease.all().getFirst().directory());
    Differences differences = new Differences(recordings);
    for (int i = 0; i < 500; i++) {
      Recording source = recordings.get(random.nextInt(recordings.size()));
      int step = random.nextInt(source.effects().size());
      Program program = new Program("p", List.of(source.program().lines().get(step)));
      JsonObject effect = source.effects().get(step);
      Recording released = new Recording(program, List.of(effect));
      Recording changed = new Recording(program, List.of(changed(effect, random).asJsonObject()));
      assertEquals(List.of(), differences.between(released, released));
      assertFalse(differences.between(released, changed).isEmpty(), changed::toString);
    }
  }

  @Test
  void everyReleaseSinceTheFirstRecordedOneIsRecorded() throws IOException {
    List<String> releases =
        Files.readAllLines(Path.of("../../../scripts/lib/releases.txt")).stream()
            .map(line -> line.split(" ")[0])
            .dropWhile(version -> !version.equals("1.5"))
            .toList();
    assertFalse(releases.isEmpty());
    for (String version : releases) {
      assertTrue(
          RecordedRelease.all().contains(new RecordedRelease(version)),
          "run scripts/record-effects " + version);
    }
  }

  private static JsonValue changed(JsonValue value, Random random) {
    if (value instanceof JsonObject object && !object.isEmpty()) {
      String name = new ArrayList<>(object.keySet()).get(random.nextInt(object.size()));
      return JSON.createObjectBuilder(object).add(name, changed(object.get(name), random)).build();
    } else if (value instanceof JsonArray array && !array.isEmpty()) {
      int index = random.nextInt(array.size());
      return JSON.createArrayBuilder(array).set(index, changed(array.get(index), random)).build();
    }
    return JSON.createValue("changed");
  }

  private static String calls(String... times) {
    List<String> calls = new ArrayList<>();
    for (String time : times) {
      calls.add(
          "{'at':'%s','path':'/up','headers':{'webhook-id':'a','scheduled-attempt':'1'}}"
              .formatted(time));
    }
    return "{'calls':" + calls + "}";
  }

  private static Recording recording(String step, String effect) {
    return new Recording(
        new Program("p", List.of(step)),
        List.of(Jsons.parse(effect.replace('\'', '"')).asJsonObject()));
  }
}
