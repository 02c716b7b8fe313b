package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import jakarta.json.JsonObject;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Health and notifications reveal nothing to another team, and no team can suppress them.
@Tag("extended")
class HealthIsolationTest extends HealthFixture {
  private static final String TEAM = "/namespaces/team";

  @ParameterizedTest
  @CsvSource({"q,a,true", "q,b,false", "other,a,false"})
  void aParentDescribesItsChildOnlyIfEveryKeyForItCoversTheChild(
      String queue, String team, boolean isShown) {
    create("a", HOURLY + WORKER + ",'labels':{'team':'a'}");
    hours(1);
    JsonObject parent = worker.take();
    String fields =
        ",'handler':'payroll','queue':'%s','labels':{'team':'%s'}".formatted(queue, team);
    String child = worker.children(parent, fields, "1").getFirst();
    worker.awaitChildren(parent);
    minutes(65);

    KeyedClient key = http.client().issue("'scopes':['read'],'queues':['q'],'labels':{'team':'a'}");
    key.expect(isShown ? 200 : 404, "GET", "/jobs/" + child, "");
    assertEquals("no_worker", health("a"));
    assertEquals(isShown, key.expect(200, "GET", "/jobs/a", "").body().contains("payroll"));
  }

  private void openAlert() {
    http.send(201, "PUT", TEAM, "{}");
    String rule = rule("'format':'pagerduty','routing_key':'confidential'");
    http.send(201, "PUT", TEAM + "/jobs/a", "{" + NIGHTLY + WORKER + rule + "}");
    hours(3);
    expect("trigger");
  }

  @Test
  void aNamespaceResolvesTheAlertOfItsDeletedJob() {
    openAlert();
    http.send(204, "DELETE", TEAM + "/jobs/a", "");
    expect("resolve");
  }

  @Test
  void aNamespaceGetsNoDestinationOfAnEarlierOneWithItsName() {
    openAlert();
    http.send(204, "DELETE", TEAM + "?force=true", "");
    hours(2);
    http.send(201, "PUT", TEAM, "{}");
    hours(2);
    assertFalse(http.get(TEAM + "/jobs?label=notice:true").toString().contains("confidential"));
    expect();
  }

  @Test
  void manyOverdueQueuesDelayNoReportOfAnotherNamespace() {
    String settings = "{" + rule("'overdue_after':'10m'").substring(1) + "}";
    http.send(201, "PUT", TEAM, settings);
    http.send(201, "PUT", "/namespaces/victim", settings);
    String jobs =
        IntStream.range(0, 1_000)
            .mapToObj(i -> "{'delay':'0s','handler':'h','queue':'q" + i + "'}")
            .collect(Collectors.joining(",", "[", "]"));
    http.send(200, "POST", TEAM + "/jobs/batch", jobs);
    http.send(201, "POST", "/namespaces/victim/jobs", "{'id':'a','delay':'0s'" + WORKER + "}");
    minutes(10);
    assertEquals(
        1, received().stream().filter(body -> body.getString("job_id", "").equals("a")).count());
  }
}
