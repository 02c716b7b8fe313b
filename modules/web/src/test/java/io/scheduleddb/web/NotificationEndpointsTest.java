package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.service.NotificationService.Subject;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// The fields of notification rules, their masking, and requests for test notifications.
final class NotificationEndpointsTest {
  private static final String RULE =
      "{'url':'http://a.test/SECRET?k=SECRET','format':'pagerduty','routing_key':'SECRET','headers':{'X-Team':'SECRET'},'after':2}";
  private static final String MASKED =
      "{'url':'http://a.test/********','format':'pagerduty','routing_key':'********','headers':{'X-Team':'********'},'after':2}";
  private static final String TEST = "/notifications/test";

  private final KeyedClient admin = KeyedClient.administrator();

  @BeforeEach
  void refuseNotifications() {
    admin.server().scheduler.receiver.respondWith(403, "invalid_token");
  }

  @AfterEach
  void stop() {
    admin.close();
  }

  private void createRules() {
    admin.expect(201, "POST", "/jobs", "{'id':'j','delay':'1h','on_failure':" + RULE + "}", RULE);
    admin.expect(201, "PUT", "/queues/q", "{'on_failure':" + RULE + "}", RULE);
    admin.expect(201, "PUT", "/namespaces/default", "{'on_failure':" + RULE + "}", RULE);
  }

  @Test
  void aReadOnlyKeySeesNoCredentials() {
    createRules();
    KeyedClient reader = admin.issue("'scopes':['read']");
    for (String path :
        List.of("/jobs", "/jobs/j", "/queues", "/queues/q", "/namespaces", "/namespaces/default")) {
      reader.expect(200, "GET", path, "", MASKED);
      admin.expect(200, "GET", path, "", RULE);
    }
    admin.issue("'scopes':['read'],'queues':['q']").expect(200, "GET", "/queues/q", "", MASKED);
    admin.issue("'scopes':['write']").expect(200, "POST", "/queues/q/pause", "", MASKED);
  }

  @Test
  void aMaskIsNeverStored() {
    createRules();
    KeyedClient reader = admin.issue("'scopes':['read']");
    for (String path : List.of("/jobs/j", "/queues/q", "/namespaces/default")) {
      String shown = reader.expect(200, "GET", path, "").body();
      String refusal = admin.expect(400, "PUT", path, shown).body();
      assertTrue(refusal.contains("/on_failure/url") && refusal.contains("is masked"), refusal);
    }
    admin.expect(400, "PATCH", "/jobs/j", "{'on_failure':{'routing_key':'********'}}", "is masked");
    admin.expect(
        400, "PATCH", "/jobs/j", "{'on_failure':{'headers':{'A':'********'}}}", "is masked");
    admin.expect(400, "PATCH", "/jobs/j", "{'webhook_url':'http://a.test/********'}", "is masked");
  }

  @Test
  void aWriteOnlyKeyKeepsTheCredentialsButCannotRedirectThem() {
    createRules();
    KeyedClient writer = admin.issue("'scopes':['write']");
    writer.expect(200, "PATCH", "/jobs/j", "{'name':'n'}", MASKED);
    admin.expect(200, "GET", "/jobs/j", "", RULE);
    String moved = "{'on_failure':{'url':'http://b.test/'%s}}";
    writer.expect(403, "PATCH", "/jobs/j", moved.formatted(",'headers':null"));
    writer.expect(403, "PATCH", "/jobs/j", moved.formatted(",'routing_key':'own'"));
    writer.expect(200, "PATCH", "/jobs/j", moved.formatted(",'routing_key':'own','headers':null"));
    assertFalse(writer.expect(200, "POST", TEST, "{'job':'j'}").body().contains("invalid_token"));
  }

  private void rejects(String field, String options, String message) {
    admin.expect(400, "PUT", "/queues/q", "{'%s':{%s}}".formatted(field, options), message);
  }

  @Test
  void contradictoryOptionsAreRejected() {
    String url = "'url':'http://a.test/',";
    rejects("on_failure", url + "'format':'irc'", "google_chat");
    rejects("on_failure", url + "'format':'pagerduty'", "/on_failure/routing_key");
    rejects("on_failure", url + "'format':'pagerduty','routing_key':'a`b'", "letters, digits");
    rejects("on_failure", url + "'routing_key':'k'", "only for the format pagerduty");
    rejects("on_success", url + "'format':'alertmanager'", "only for failures");
    rejects("on_failure", "'after':2,'format':'slack'", "/on_failure/url");
    rejects("on_failure", "'url':'none','headers':{'A':'b'}", "/on_failure/url");
    rejects("on_failure", url + "'headers':{'CE-ID':'b'}", "determined by the format");
    rejects("on_failure", url + "'headers':{'Scheduled-Routing-Key':'b'}", "reserved");
    rejects("on_failure", url + "'headers':{'A':'a\\r\\nB: c'}", "not allowed in a header");
    rejects("on_failure", url + "'headers':{'A':'" + "a".repeat(4096) + "'}", "in total");
  }

  @Test
  void aTestReturnsTheResponseOfTheService() {
    createRules();
    admin.expect(200, "POST", TEST, "", "'delivered':false,'format':'pagerduty'");
    admin.expect(
        200, "POST", TEST, "{'job':'j'}", "'http_status':403,'response_excerpt':'invalid_token'");
    assertEquals(
        List.of(new Subject.Inherited(), new Subject.OfJob(new JobId("j"))),
        admin.server().spy.invocations("test").stream()
            .map(each -> each.argument(Subject.class))
            .toList());
    admin.expect(400, "POST", TEST, "{'job':'j','url':'http://a.test/'}", "at most one");
    admin.expect(400, "POST", TEST, "{'job':'j','format':'slack'}", "/url");
    admin.expect(400, "POST", TEST, "{'url':'none'}", "/url");
  }

  @Test
  void aRestrictedKeySeesOnlyTheResponseOfADestinationThatItGives() {
    createRules();
    admin.expect(201, "PUT", "/queues/mine", "{'on_failure':" + RULE + "}");
    KeyedClient bound = admin.issue("'scopes':['read','write'],'queues':['mine']");
    bound.expect(
        201,
        "POST",
        "/jobs",
        "{'id':'own','delay':'1h','queue':'mine','webhook_url':'http://a.test/'}");
    for (String subject : List.of("{'job':'own'}", "{'queue':'mine'}")) {
      bound.expect(200, "POST", TEST, subject, "'http_status':403,'response_excerpt':'********'");
    }
    bound.expect(200, "POST", TEST, "{'url':'http://a.test/'}", "invalid_token");
  }

  @Test
  void aRestrictedKeyUsesNeitherSecretsNorOtherRules() {
    createRules();
    admin.expect(201, "PUT", "/queues/mine", "{'on_failure':" + RULE + "}");
    KeyedClient bound = admin.issue("'scopes':['read','write'],'queues':['mine']");
    for (String options :
        List.of(
            "'headers':{'A':'{secret:s}'}", "'format':'pagerduty','routing_key':'{secret:s}'")) {
      String rule = "{'url':'http://a.test/'," + options + "}";
      bound.expect(403, "POST", TEST, rule);
      bound.expect(403, "PUT", "/queues/mine", "{'on_failure':" + rule + "}");
      bound.expect(
          403,
          "POST",
          "/jobs",
          "{'delay':'1h','queue':'mine','webhook_url':'http://a.test/','on_failure':" + rule + "}");
    }
    bound.expect(404, "POST", TEST, "{'job':'j'}");
    bound.expect(403, "POST", TEST, "{'queue':'q'}");
    bound.expect(403, "POST", TEST, "{}");
    bound.expect(200, "POST", TEST, "{'queue':'mine'}");
    bound.expect(200, "GET", "/namespaces/default", "", MASKED);
  }
}
