package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.testkit.cluster.Json;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The job schema and test calls, which a form for jobs needs.
final class JobFormEndpointsTest {
  private static final String TEST = "/jobs/test";
  private static final String JOB = "{'webhook_url':'http://a.test'}";

  private final KeyedClient admin = KeyedClient.administrator();
  private final InProcessScheduler scheduler = admin.server().scheduler;

  @AfterEach
  void stop() {
    admin.close();
  }

  @Test
  void theSchemaListsEveryFieldWithItsLimits() {
    admin.expect(201, "PUT", "/namespaces/b", "{}");
    KeyedClient team = admin.issue("'scopes':['read'],'namespaces':['b']");
    var schema = Json.object(team.expect(200, "GET", "/job-schema", "").body());
    assertEquals(
        JobSchema.fields().stream().map(JobField::name).toList(),
        Json.objects(schema, "fields").stream().map(field -> Json.text(field, "name")).toList());
    team.expect(
        200,
        "GET",
        "/job-schema",
        "",
        "{'name':'webhook_body','type':'choice','choices':['envelope','raw'],'default':'envelope'");
  }

  @Test
  void aTestCallUsesSecretsWithoutShowingThemAndStoresNothing() {
    admin.expect(201, "PUT", "/secrets/s", "{'value':'CONFIDENTIAL'}");
    scheduler.receiver.respondWith(500, "got CONFIDENTIAL");
    String job =
        "{'webhook_url':'http://a.test','webhook_headers':{'X-Key':'{secret:s}'},'timeout':'10m','cron_expression':'0 9 * * *'}";
    String response = admin.expect(200, "POST", TEST, job).body();
    assertTrue(
        response.contains("\"delivered\":false") && response.contains("{secret:s}"), response);
    assertFalse(response.contains("CONFIDENTIAL"), response);
    scheduler.advance(Duration.ofMinutes(5));
    assertEquals(1, scheduler.receiver.calls.size());
    Target.Http sent = scheduler.receiver.calls.getFirst().target();
    assertEquals(List.of(new Target.Header("X-Key", "CONFIDENTIAL")), sent.headers());
    assertEquals(Duration.ofSeconds(30), sent.timeout());
    assertEquals(0, admin.server().jobCount());
    admin.expect(200, "GET", "/audit?action=POST+/jobs/test", "", "'result':'done'");
  }

  @Test
  void aTestCallNeedsTheRightToStoreTheJob() {
    admin.expect(201, "POST", "/jobs", "{'id':'other','delay':'1h'}");
    KeyedClient team = admin.issue("'scopes':['write'],'queues':['q']");
    admin.issue("'scopes':['read','trigger']").expect(403, "POST", TEST, JOB);
    team.expect(403, "POST", TEST, JOB);
    team.expect(403, "POST", TEST, "{'webhook_url':'http://a.test/{secret:s}','queue':'q'}");
    team.expect(403, "POST", TEST, "{'id':'other','webhook_url':'http://a.test','queue':'q'}");
    admin.expect(400, "POST", TEST, "{'delay':'1h'}", "/webhook_url");
    assertEquals(List.of(), scheduler.receiver.calls);
    team.expect(
        200, "POST", TEST, "{'webhook_url':'http://a.test','queue':'q'}", "'delivered':true");
  }

  @Test
  void testCallsObeyTheCallRateAndTheDeliveryPause() {
    admin.expect(201, "PUT", "/namespaces/b", "{'call_rate':{'starts':1,'per':'1m'}}");
    admin.expect(200, "POST", "/namespaces/b" + TEST, JOB);
    admin.expect(429, "POST", "/namespaces/b" + TEST, JOB, "1 per PT1M");
    admin.expect(200, "POST", TEST, JOB);
    scheduler.advance(Duration.ofMinutes(1));
    admin.expect(200, "POST", "/namespaces/b" + TEST, JOB);
    admin.expect(200, "POST", "/deliveries/pause", "");
    admin.expect(409, "POST", TEST, JOB, "paused");
  }
}
