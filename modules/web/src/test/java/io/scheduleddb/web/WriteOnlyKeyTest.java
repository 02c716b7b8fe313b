package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A key without the scope `read` can't obtain the credentials in a job's headers.
@Tag("extended")
final class WriteOnlyKeyTest {
  private static final String JOB =
      "{'id':'j','delay':'1h','labels':{'team':'a'},'webhook_url':'http://a.test/hook'}";
  private static final String PASSWORD = "{'webhook_headers':{'Authorization':'Basic cGFzcw=='}}";

  private final KeyedClient admin = KeyedClient.administrator();

  @AfterEach
  void stop() {
    admin.close();
  }

  /// Returns a write-only key whose job has a password that the administrator added.
  private KeyedClient writer(String binding) {
    KeyedClient writer = admin.issue("'scopes':['write']" + binding);
    writer.expect(201, "POST", "/jobs", JOB);
    admin.expect(200, "PATCH", "/jobs/j", PASSWORD, "cGFzcw");
    return writer;
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ",'labels':{'team':'a'}"})
  void noResponseContainsThePasswordAndAPatchKeepsIt(String binding) {
    KeyedClient writer = writer(binding);
    String masked = "'Authorization':'********'";
    writer.expect(200, "PATCH", "/jobs/j", "{}", masked);
    assertFalse(writer.expect(409, "POST", "/jobs", JOB).body().contains("cGFzcw"));
    writer.expect(200, "POST", "/jobs/bulk", "{'action':'move','by':'1h','ids':['j']}", "'done':1");
    writer.expect(200, "POST", "/jobs/j/pause", "", masked);
    writer.expect(200, "POST", "/jobs/j/resume", "", masked);
    assertFalse(writer.expect(200, "POST", "/jobs/j/cancel", "").body().contains("cGFzcw"));
    admin.expect(200, "GET", "/jobs/j", "", "cGFzcw");
  }

  @Test
  void aPatchCannotSendThePasswordToAnotherOrigin() {
    KeyedClient writer = writer("");
    writer.expect(403, "PATCH", "/jobs/j", "{'webhook_url':'http://b.test/hook'}", "Authorization");
    writer.expect(
        403, "PATCH", "/jobs/j", "{'webhook_url':'http://a.test:81/','webhook_headers':{'X':'1'}}");
    writer.expect(200, "PATCH", "/jobs/j", "{'webhook_url':'http://a.test/other'}");
    writer.expect(
        200,
        "PATCH",
        "/jobs/j",
        "{'webhook_url':'http://b.test/','webhook_headers':{'Authorization':'own'}}");
    writer.expect(
        200, "PATCH", "/jobs/j", "{'webhook_url':'http://c.test/','webhook_headers':null}");
  }

  @Test
  void aPatchCannotSendTheCredentialsOfANotificationToAnotherOrigin() {
    KeyedClient writer = writer("");
    admin.expect(
        200,
        "PATCH",
        "/jobs/j",
        "{'on_failure':{'url':'http://chat.test/a','headers':{'X-Team':'hidden'}}}");
    writer.expect(
        403,
        "PATCH",
        "/jobs/j",
        "{'on_failure':{'url':'http://b.test/'}}",
        "on_failure.headers.X-Team");
    writer.expect(
        200, "PATCH", "/jobs/j", "{'on_failure':{'url':'http://b.test/','headers':null}}");
  }

  @ParameterizedTest
  @ValueSource(strings = {"'none'", "null"})
  void removingTheUrlOfANotificationDoesNotRevealItsHeaders(String url) {
    KeyedClient writer = writer("");
    admin.expect(
        200,
        "PATCH",
        "/jobs/j",
        "{'on_failure':{'url':'http://chat.test/a','headers':{'X-Team':'hidden'}}}");
    String patch = "{'on_failure':{'url':" + url + "}}";
    assertFalse(writer.expect(400, "PATCH", "/jobs/j", patch).body().contains("hidden"));
  }

  @Test
  void maskingKeepsTheOtherSettingsOfAQueue() {
    String queue =
        "{'on_failure':{'url':'http://chat.test/{secret:chat}'},"
            + "'oauth2':{'token_url':'http://id.test/',"
            + "'client_id':'mailer','client_secret':'{secret:c}','origin':'http://a.test'}}";
    admin.expect(201, "PUT", "/queues/mail", queue);
    admin.issue("'role':'viewer'").expect(200, "GET", "/queues/mail", "", "'client_id':'mailer'");
    KeyedClient writer = admin.issue("'scopes':['write'],'queues':['mail']");
    writer.expect(200, "PUT", "/queues/mail", queue);
    writer.expect(403, "PUT", "/queues/mail", queue.replace("chat.test", "own.test"));
    writer.expect(200, "POST", "/queues/mail/pause", "", "chat.test/********");
  }

  @Test
  void aKeyThatCanAlsoReadIsNotRestricted() {
    var _ = writer("");
    admin
        .issue("'scopes':['read','write']")
        .expect(200, "PATCH", "/jobs/j", "{'webhook_url':'http://b.test/'}", "cGFzcw");
  }

  @Test
  void aDuplicateRevealsNeitherAPasswordNorAJobThatTheKeyDoesNotCover() {
    KeyedClient writer = writer(",'labels':{'team':'a'}");
    admin.expect(200, "PATCH", "/jobs/j", "{'unique_key':'k','payload':'cGFzcw'}");
    String duplicate = JOB.replace("'id':'j'", "'unique_key':'k'");
    assertFalse(writer.expect(200, "POST", "/jobs", duplicate).body().contains("cGFzcw"));

    admin.expect(200, "PATCH", "/jobs/j", "{'labels':{'team':'b'}}");
    writer.expect(409, "POST", "/jobs", duplicate, "held by another job");
    writer.expect(409, "PUT", "/jobs/other", duplicate, "held by another job");
    writer.expect(
        409, "POST", "/jobs/batch?atomic=true", "[" + duplicate + "]", "held by another job");
    writer.expect(409, "POST", "/jobs?dry_run=true", duplicate, "held by another job");
    writer.expect(409, "PUT", "/jobs/other?dry_run=true", duplicate, "held by another job");
    writer.expect(
        409, "POST", "/jobs/batch?atomic&dry_run", "[" + duplicate + "]", "held by another job");
  }

  @Test
  void theDryRunOfATriggerDoesNotNameAHolderThatTheKeyDoesNotCover() {
    String own = "{'id':'own','delay':'0s','queue':'q','handler':'h','unique_key':'k'}";
    admin.expect(201, "POST", "/jobs", own);
    String poll = "{'worker':'w','handlers':['h'],'wait':'10s'}";
    String leases = admin.expect(200, "POST", "/queues/q/leases", poll).body();
    String token = leases.replaceFirst("(?s).*\"token\":\"([^\"]+)\".*", "$1");
    admin.expect(200, "POST", "/leases/" + token + "/complete", "");
    admin.expect(201, "POST", "/jobs", "{'id':'hidden','delay':'1h','unique_key':'k'}");

    KeyedClient writer = admin.issue("'scopes':['write','trigger'],'queues':['q']");
    String trigger = "{'action':'trigger','ids':['own']}";
    writer.expect(200, "POST", "/jobs/bulk?dry_run", trigger, "held by another job");
    writer.expect(200, "POST", "/jobs/bulk", trigger, "held by another job");
  }
}
