package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests children whose unique key another job holds.
final class UniqueChildrenTest {
  private static final String KEY = ",'unique_key':'k'";
  private static final String TASK = ",'queue':'q','handler':'h'";
  private static final String FAILED_CHILDREN = "{'failed_children':true}";

  private final ParentWorker jobs = new ParentWorker();
  private final HttpWorker http = jobs.http();

  @AfterEach
  void stop() {
    jobs.close();
  }

  /// Creates a parent that waits for one child, and returns the ID of that child.
  private String follower(String parent, String fields) {
    JsonObject lease = jobs.start(parent, "");
    String id = jobs.children(lease, TASK + fields, "c").getFirst();
    jobs.awaitChildren(lease);
    return id;
  }

  private String seen(JsonObject parent, String... fields) {
    JsonObject page = http.get("/leases/" + parent.getString("token") + "/children?name=g");
    return page.getJsonArray("children").getValuesAs(JsonObject.class).stream()
        .map(child -> at(child, fields))
        .collect(Collectors.joining(", "));
  }

  private JsonObject rejected(HttpWorker caller, JsonObject parent, String key) {
    return caller.report(
        409,
        parent,
        "children",
        "{'name':'g','jobs':[{'key':'c','unique_key':'" + key + "'" + TASK + "}]}");
  }

  @Test
  void aChildHoldsAFreeKeyLikeAnyJob() {
    String child = follower("p", KEY);

    JsonObject duplicate = http.send(200, "POST", "/jobs", "{'delay':'0s'" + TASK + KEY + "}");

    assertEquals("true '" + child + "'", at(duplicate, "/duplicate", "/id"));
    assertEquals("'c'", jobs.payloads());
  }

  @Test
  void aChildTakesTheResultOfTheHolderWithoutRunning() {
    JsonObject holder = jobs.start("holder", KEY);
    String child = follower("p", KEY);
    jobs.post("/jobs/" + child + "/pause", "");
    jobs.post("/jobs/" + child + "/resume", "");
    assertEquals("", jobs.payloads());
    assertEquals(
        "'unique_key'",
        at(http.get("/executions?status=open&job=" + child), "/executions/0/waiting_for"));
    assertTrue(jobs.explain(child).contains("waiting for the outcome of job \\\"holder"));

    String result = "'" + "x".repeat(5_000) + "'";
    http.report(200, holder, "complete", "{'result':" + result + "}");

    JsonObject parent = jobs.take("p");
    assertEquals("1 1", at(parent, "/steps/0/total", "/steps/0/completed"));
    assertEquals("'completed' " + result, seen(parent, "/outcome", "/result"));
    assertEquals("completed", jobs.status(child));
  }

  @Test
  void aFinishedHolderPassesOnItsOutcomeDuringItsWindow() {
    http.report(200, jobs.start("holder", KEY + ",'unique_for':'1m'"), "complete", "{'result':7}");

    follower("early", KEY);
    JsonObject early = jobs.take("early");
    assertEquals("'completed' 7", seen(early, "/outcome", "/result"));

    jobs.complete(early);
    http.advance(60);
    follower("late", KEY);
    assertEquals("'c'", jobs.payloads());
  }

  @Test
  void siblingsShareOneRunAndItsRepair() {
    JsonObject first = jobs.start("p", "");
    var _ = jobs.children(first, TASK + KEY, "a", "b");
    jobs.awaitChildren(first);
    http.report(200, jobs.take("a"), "fail", "{'final':true,'error':'declined'}");
    JsonObject second = jobs.take("p");
    assertEquals("'failed' 'declined', 'failed' 'declined'", seen(second, "/outcome", "/error"));
    jobs.fail(second);

    http.send(202, "POST", HttpWorker.path(first) + "/redeliver", FAILED_CHILDREN);

    List<JsonObject> leases = jobs.poll();
    leases.stream()
        .filter(lease -> lease.getString("data").equals("p"))
        .forEach(jobs::awaitChildren);
    List<JsonObject> children =
        leases.stream().filter(lease -> !lease.getString("data").equals("p")).toList();
    assertEquals(1, children.size());
    http.report(200, children.getFirst(), "complete", "{'result':1}");
    assertEquals("1, 1", seen(jobs.take("p"), "/result"));
  }

  @Test
  void aBulkRedeliveryRunsTheHolderAndNeverItsFollower() {
    JsonObject holder = jobs.start("holder", KEY);
    String child = follower("p", KEY);
    jobs.fail(holder);
    jobs.complete(jobs.take("p"));

    http.send(202, "POST", "/executions/redeliver?status=failed&job=" + child, "");
    assertEquals("", jobs.payloads());
    http.send(202, "POST", "/executions/redeliver?status=failed", "");
    jobs.complete(jobs.take("holder"));

    assertEquals("", jobs.payloads());
    assertEquals("completed", jobs.status(child));
  }

  @Test
  void aRedeliveredChildGetsTheResultThatItsHolderHasTakenFromAnotherJob() {
    JsonObject parent = jobs.start("p", "");
    List<String> ids = jobs.children(parent, TASK + KEY, "a", "b");
    jobs.fail(jobs.take("a"));
    JsonObject other = jobs.start("other", KEY);

    http.send(202, "POST", "/executions/redeliver?status=failed&job=" + ids.getFirst(), "");
    http.report(200, other, "complete", "{'result':7}");
    http.send(202, "POST", "/executions/redeliver?status=failed", "");

    assertEquals("7, 7", seen(parent, "/result"));
  }

  @Test
  void endingTheParentOrItsGroupLeavesTheHolderAlone() {
    jobs.create("holder", KEY);
    jobs.sleep(jobs.take("holder"), "1h");
    String ofCancelled = follower("cancelled", KEY);
    String ofDeleted = follower("deleted", KEY);
    JsonObject timed = jobs.start("timed", "");
    String ofTimed = jobs.children(timed, TASK + KEY, "c").getFirst();
    http.report(200, timed, "suspend", "{'children':'g','timeout':'5s'}");

    jobs.post("/jobs/cancelled/cancel", "");
    http.send(204, "DELETE", "/jobs/deleted", "");
    http.advance(6);

    assertEquals(
        List.of("cancelled", "cancelled", "cancelled", "in_progress"),
        Stream.of(ofCancelled, ofDeleted, ofTimed, "holder").map(jobs::status).toList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "200 | POST | /jobs/holder/cancel | \"\" | ended with the outcome cancelled",
        "204 | DELETE | /jobs/holder | \"\" | was deleted",
        "200 | PATCH | /jobs/holder | {'unique_key':null} | no longer has that key"
      })
  void aChildWithoutAHolderIsCancelledAndRunsIfItIsRedelivered(
      int status, String method, String path, String body, String fate) {
    http.send(201, "POST", "/jobs", "{'id':'holder','delay':'1h'" + TASK + KEY + "}");
    follower("p", KEY);

    http.send(status, method, path, body);

    JsonObject parent = jobs.take("p");
    assertEquals("'cancelled'", seen(parent, "/outcome"));
    assertTrue(seen(parent, "/error").endsWith("which held its unique_key, " + fate + "'"));
    jobs.complete(parent);
    http.send(202, "POST", HttpWorker.path(parent) + "/redeliver", FAILED_CHILDREN);
    assertEquals("'c'", jobs.payloads());
  }

  @ParameterizedTest
  @CsvSource({"200, POST, /jobs/first/cancel", "204, DELETE, /jobs/first"})
  void oneFollowerRunsIfItsHolderEndsWithAnotherParent(int status, String method, String path) {
    JsonObject first = jobs.start("first", "");
    List<JsonObject> parents = List.of(jobs.start("p", ""), jobs.start("q", ""));
    jobs.children(first, TASK + KEY, "lost");
    jobs.awaitChildren(first);
    for (JsonObject parent : parents) {
      jobs.children(parent, TASK + KEY, "c");
      jobs.awaitChildren(parent);
    }

    http.send(status, method, path, "");

    assertEquals("'c'", jobs.payloads());
  }

  @Test
  void aChildFollowsAHolderThatIsPostponed() {
    http.send(201, "POST", "/jobs", "{'id':'holder','delay':'1h'" + TASK + KEY + "}");
    follower("p", KEY);

    http.send(200, "PATCH", "/jobs/holder", "{'delay':'5s'}");
    http.advance(5);
    jobs.complete(jobs.take());

    assertEquals("'completed'", seen(jobs.take("p"), "/outcome"));
  }

  @Test
  void aChildIsRejectedIfTheHolderWaitsForIt() {
    JsonObject root = jobs.start("root", KEY);
    assertEquals("'unique_key_held'", at(rejected(http, root, "k"), "/code"));
    var _ = jobs.children(root, TASK, "middle");
    JsonObject middle = jobs.take("middle");
    assertTrue(rejected(http, middle, "k").getString("detail").contains("waits for the child"));

    JsonObject other = jobs.start("other", ",'unique_key':'other'");
    var _ = jobs.children(middle, TASK + ",'unique_key':'other'", "c");
    assertEquals("'unique_key_held'", at(rejected(http, other, "k"), "/code"));
  }

  @Test
  void theDefaultTimeoutEndsAWaitForAHolderThatNeedsTheKeyOfTheParent() {
    String lock = ",'concurrency_key':'account'";
    JsonObject parent = jobs.start("p", lock);
    jobs.create("holder", lock + KEY);
    var _ = jobs.children(parent, TASK + KEY, "c");
    jobs.awaitChildren(parent);

    http.advance(25 * 3_600);

    assertEquals("true", at(jobs.take("p"), "/steps/0/timed_out"));
  }

  @Test
  void aRestrictedKeyGetsNoResultOfAJobThatItDoesNotCover() {
    HttpWorker restricted =
        new HttpWorker(http.client().issue("'scopes':['read','write'],'queues':['q']"));
    JsonObject parent = jobs.start("p", "");
    var _ = new ParentWorker(restricted).children(parent, TASK + KEY, "own");
    jobs.fail(jobs.take("own"));
    http.send(
        201, "POST", "/jobs", "{'id':'hidden','delay':'1h','queue':'r','handler':'h'" + KEY + "}");

    assertEquals(
        "unique_key is held by another job", rejected(restricted, parent, "k").getString("detail"));
    http.send(202, "POST", HttpWorker.path(parent) + "/redeliver", FAILED_CHILDREN);
    assertEquals("'failed'", seen(parent, "/outcome"));
  }
}
