package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Notifications are jobs, but not the user's work.
class NotificationJobsTest extends HealthFixture {
  private void failWithNotification(int notificationStatus) {
    scheduler.receiver.respondAt(ALARMS, notificationStatus);
    respond("a", 400);
    create("a", NIGHTLY + WEBHOOK + RULE);
    minutes(61);
  }

  private String notificationId() {
    return http.get("/jobs?label=notice_of:a")
        .getJsonArray("jobs")
        .getJsonObject(0)
        .getString("id");
  }

  private int paused(String query) {
    return http.send(200, "POST", "/jobs/bulk?" + query, "{'action':'pause'}").getInt("done");
  }

  private String redeliverable(String query) {
    JsonObject preview = http.send(200, "POST", "/executions/redeliver?dry_run=true" + query, "");
    return preview.getInt("taken") + " taken, " + preview.getInt("left") + " left";
  }

  @Test
  void aDeliveredNotificationIsNoSuccess() {
    failWithNotification(200);
    expect("failed a");

    JsonObject outcomes =
        http.get("/executions/stats").getJsonObject("total").getJsonObject("outcomes");

    assertEquals(1, outcomes.getInt("failed"));
    assertEquals(0, outcomes.getInt("completed"));
  }

  @Test
  void pausingAllOpenJobsDoesNotHoldANotification() {
    failWithNotification(503);

    assertEquals(1, paused("status=pending,in_progress"));

    scheduler.receiver.respondAt(ALARMS, 200);
    minutes(15);
    expect("failed a");
  }

  @Test
  void aLabelOrAnIdSelectsANotificationForABulkAction() {
    failWithNotification(503);
    String byId = "{'action':'pause','ids':['" + notificationId() + "']}";

    assertEquals(1, paused("label=notice:true&dry_run=true"));
    assertEquals(1, paused("label=notice_of:a&dry_run=true"));
    assertEquals(1, http.send(200, "POST", "/jobs/bulk", byId).getInt("done"));
  }

  @Test
  void aBulkRedeliveryTakesANotificationOnlyOnRequest() {
    failWithNotification(400);

    assertEquals("1 taken, 0 left", redeliverable(""));
    assertEquals("1 taken, 0 left", redeliverable("&label=notice:true"));
    assertEquals("1 taken, 0 left", redeliverable("&job=" + notificationId()));
    List<JsonObject> groups =
        http.get("/executions/errors").getJsonArray("groups").getValuesAs(JsonObject.class);
    assertEquals(2, groups.stream().mapToInt(group -> group.getInt("finished")).sum());
    assertEquals(1, groups.stream().mapToInt(group -> group.getInt("redeliverable")).sum());
  }

  @Test
  void theNotificationOfAChildNamesItsParentAndKey() {
    JsonObject parent = worker.start("statements", "");
    String child = worker.children(parent, WORKER + RULE, "acme").getFirst();
    worker.awaitChildren(parent);

    worker.fail(worker.take("acme"));

    String text = expect("failed " + child).getFirst().getString("text");
    assertTrue(text.startsWith(child + " (child \"acme\" of statements, handler "), text);
  }
}
