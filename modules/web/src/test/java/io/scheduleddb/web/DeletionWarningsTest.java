package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the warnings about schedules that end because a predecessor is deleted.
@Tag("extended")
final class DeletionWarningsTest {
  private final KeyedClient client = KeyedClient.administrator();

  @BeforeEach
  void createADiamond() {
    client.expect(201, "PUT", "/jobs/root", "{'interval':'1h','queue':'q','handler':'h'}");
    client.expect(201, "PUT", "/jobs/left", "{'after':['root'],'queue':'q','handler':'h'}");
    client.expect(201, "PUT", "/jobs/right", "{'after':['root']}");
    client.expect(201, "PUT", "/jobs/end", "{'after':['left','right']}");
  }

  @AfterEach
  void stop() {
    client.close();
  }

  private static List<String> ended(HttpResponse<String> response) {
    return response.headers().allValues("Warning").stream()
        .map(text -> text.replaceFirst(".*the schedule of job (\\S+) ends.*", "$1"))
        .toList();
  }

  private List<String> delete(String id) {
    return ended(client.expect(204, "DELETE", "/jobs/" + id, ""));
  }

  private List<String> deleteAll(String query) {
    return ended(client.expect(200, "POST", "/jobs/bulk?" + query, "{'action':'delete'}"));
  }

  @Test
  void everyScheduleThatEndsIsNamed() {
    assertEquals(List.of("left", "right", "end"), delete("root"));
    new HttpWorker(client).advance(5);
    client.expect(200, "GET", "/jobs/end", "", "'status':'completed'");
    assertEquals(List.of(), delete("left"));
  }

  @Test
  void aScheduleEndsWithAnyPredecessorThatItNeeds() {
    assertEquals(List.of("end"), delete("left"));
  }

  @Test
  void aScheduleThatAcceptsAnyOutcomeEndsWithItsLastPredecessor() {
    client.expect(200, "PUT", "/jobs/end", "{'after':['left','right'],'after_outcome':'any'}");
    assertEquals(List.of(), delete("left"));
    assertEquals(List.of("end"), delete("right"));
  }

  @Test
  void aBulkRequestNamesOnlyTheJobsThatItKeeps() {
    assertEquals(List.of(), deleteAll("type=recurring&limit=1&dry_run=true"));
    assertEquals(List.of("right", "end"), deleteAll("queue=q"));
  }

  @Test
  void aRestrictedKeyLearnsOnlyOfItsOwnJobs() {
    KeyedClient restricted = client.issue("'scopes':['read','write'],'queues':['q']");
    assertEquals(List.of("left"), ended(restricted.expect(204, "DELETE", "/jobs/root", "")));
  }
}
