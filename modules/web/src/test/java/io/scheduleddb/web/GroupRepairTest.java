package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which of several groups a redelivery with `failed_children` repairs.
@Tag("extended")
final class GroupRepairTest {
  private static final String BOTH = "{'waits':[{'children':'a'},{'children':'b'}]}";
  private final HttpWorker worker = new HttpWorker(KeyedClient.administrator());

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private JsonObject start() {
    worker.create("p", "");
    return worker.resume();
  }

  /// Creates a child with a handler of its own, which has the name of its key.
  private void createChild(JsonObject parent, String group, String key) {
    worker.report(
        200,
        parent,
        "children",
        "{'name':'%s','jobs':[{'key':'%s','queue':'q','handler':'%2$s'}]}".formatted(group, key));
  }

  private List<JsonObject> takeChildren(String handlers) {
    worker.advance(1);
    return worker
        .send(
            200,
            "POST",
            "/queues/q/leases",
            "{'worker':'w','wait':'0s','max':10,'handlers':[" + handlers + "]}")
        .getJsonArray("leases")
        .getValuesAs(JsonObject.class);
  }

  private void failChild(String key) {
    fail(takeChildren("'" + key + "'").getFirst());
  }

  private void fail(JsonObject lease) {
    worker.report(200, lease, "fail", "{'final':true}");
  }

  /// Redelivers, completes the children that then run, and returns their keys.
  private List<String> repair(JsonObject parent) {
    worker.advance(1);
    worker.send(202, "POST", HttpWorker.path(parent) + "/redeliver", "{'failed_children':true}");
    List<JsonObject> children = takeChildren("'a1','b1','c1'");
    children.forEach(child -> worker.report(200, child, "complete", ""));
    return children.stream().map(child -> child.getString("handler")).sorted().toList();
  }

  private JsonObject awaitTwoGroups() {
    JsonObject parent = start();
    createChild(parent, "a", "a1");
    createChild(parent, "b", "b1");
    worker.report(200, parent, "suspend", BOTH);
    return parent;
  }

  @Test
  void oneRequestRepairsAllGroupsThatFailedTogether() {
    JsonObject parent = awaitTwoGroups();
    failChild("a1");
    failChild("b1");
    fail(worker.resume());

    assertEquals(List.of("a1", "b1"), repair(parent));

    worker.report(200, worker.resume(), "suspend", BOTH);
    assertEquals("1 1", at(worker.resume(), "/steps/0/completed", "/steps/1/completed"));
  }

  @Test
  void aGroupThatFailsAfterItsParentIsRepairedToo() {
    JsonObject parent = awaitTwoGroups();
    failChild("b1");
    fail(worker.resume());
    failChild("a1");

    assertEquals(List.of("a1", "b1"), repair(parent));
  }

  @Test
  void aGroupThatFailsBeforeTheWaitForItsSiblingBeginsIsRepairedToo() {
    JsonObject parent = start();
    createChild(parent, "a", "a1");
    createChild(parent, "b", "b1");
    worker.report(200, parent, "wait", "{'waits':[{'children':'a'}]}");
    failChild("a1");
    worker.report(200, parent, "suspend", BOTH);
    failChild("b1");
    fail(worker.resume());

    assertEquals(List.of("a1", "b1"), repair(parent));
  }

  @Test
  void aFailureThatTheHandlerHasDealtWithStays() {
    JsonObject parent = awaitTwoGroups();
    failChild("b1");
    JsonObject second = worker.resume();
    worker.report(200, second, "step", "{'name':'fallback'}");
    worker.report(200, second, "suspend", "{'children':'a'}");
    failChild("a1");
    JsonObject third = worker.resume();
    worker.report(200, third, "step", "{'name':'report'}");
    fail(third);

    assertEquals(List.of("a1"), repair(parent));

    assertEquals("false true", at(worker.resume(), "/steps/0/done", "/steps/1/done"));
  }

  @Test
  void aWaitingParentHasAllGroupsRepairedThatItStillWaitsFor() {
    JsonObject parent = start();
    for (String group : List.of("a", "b")) {
      createChild(parent, group, group + "1");
      createChild(parent, group, "slow");
    }
    createChild(parent, "c", "c1");
    worker.report(
        200, parent, "suspend", "{'waits':[{'children':'a'},{'children':'b'},{'children':'c'}]}");
    List.of("a1", "b1", "c1").forEach(this::failChild);
    worker.report(200, worker.resume(), "suspend", BOTH);

    assertEquals(List.of("a1", "b1"), repair(parent));

    takeChildren("'slow'").forEach(child -> worker.report(200, child, "complete", ""));
    assertEquals(
        "2 2 1",
        at(worker.resume(), "/steps/0/completed", "/steps/1/completed", "/steps/2/failed"));
  }
}
