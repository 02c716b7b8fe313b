package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.AccessMode;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.testkit.cluster.Await;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests authentication and authorization. [PermissionsPageTest] covers each scope.
final class AccessTest {
  private static final String ADMIN = "the-key-of-the-administrator";
  private static final Pattern KEY = Pattern.compile("\"key\":\"(sdb_\\w+)\"");

  private RunningServer server = guarded(AccessMode.REQUIRED);

  private static RunningServer guarded(AccessMode mode) {
    return RunningServer.guarded(
        new WebOptions.Access(
            RunningServer.TOKEN, Set.of(), mode, false, () -> List.of(ADMIN), null));
  }

  private void restart(AccessMode mode) {
    server.close();
    server = guarded(mode);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private HttpResponse<String> ask(
      @Nullable String key, String method, String path, @Nullable String body) {
    HttpRequest.Builder request = server.request(path);
    if (key != null) {
      request.header("Authorization", "Bearer " + key);
    }
    if (body == null) {
      return server.send(request.method(method, BodyPublishers.noBody()));
    }
    return server.send(
        request
            .header("Content-Type", "application/json")
            .method(method, BodyPublishers.ofString(body)));
  }

  private int get(@Nullable String key, String path) {
    return ask(key, "GET", path, null).statusCode();
  }

  private String key(String body) {
    HttpResponse<String> issued = ask(ADMIN, "POST", "/keys", body);
    assertEquals(201, issued.statusCode(), issued.body());
    var key = KEY.matcher(issued.body());
    assertTrue(key.find(), issued.body());
    return key.group(1);
  }

  private static String job(String id, String rest) {
    return "{\"id\":\"%s\",\"timestamp\":\"2030-01-01T00:00:00Z\",\"webhook_url\":\"http://a.test/\"%s}"
        .formatted(id, rest);
  }

  @Test
  void onlyHealthIsAvailableWithoutAKey() {
    HttpResponse<String> refusal = ask(null, "GET", "/jobs", null);
    assertEquals(401, refusal.statusCode());
    assertEquals("Bearer", refusal.headers().firstValue("WWW-Authenticate").orElse(""));
    assertTrue(refusal.body().contains("Authorization: Bearer sdb_"), refusal.body());
    assertEquals(401, get("sdb_wrong", "/jobs"));
    assertEquals(200, get(null, "/health/live"));
    assertEquals(200, get(null, "/metrics"));
    assertEquals(200, get(ADMIN, "/jobs"));
  }

  @Test
  void refusalsAreInTheAuditLog() throws Exception {
    String reader = key("{\"name\":\"ci\",\"scopes\":[\"read\"]}");
    assertEquals(403, ask(reader, "DELETE", "/jobs/a", null).statusCode());
    Await.within(Duration.ofSeconds(20))
        .untilValue(
            "the forbidden request is audited",
            () -> ask(ADMIN, "GET", "/audit", null).body(),
            it -> it.contains("forbidden"));
    String log = ask(ADMIN, "GET", "/audit?result=forbidden&actor=ci", null).body();
    assertTrue(log.contains("\"action\":\"DELETE /jobs/{id}\""), log);
    assertTrue(log.contains("\"address\":\"127.0.0.1\""), log);
    assertEquals(403, get(reader, "/audit"));
    assertEquals(400, get(ADMIN, "/audit?result=no"));
  }

  @Test
  void anInvalidKeyInASessionRequestIsAudited() throws Exception {
    assertTrue(ask("a-guess", "GET", "/session", null).body().contains("\"signed_in\":false"));
    Await.within(Duration.ofSeconds(20))
        .untilValue(
            "the unauthorized request is audited",
            () -> ask(ADMIN, "GET", "/audit?result=unauthorized", null).body(),
            it -> it.contains("GET /session"));
  }

  @Test
  void theTokenIsShownOnceAndTheKeyCanBeReplacedAndDeleted() {
    HttpResponse<String> issued =
        ask(ADMIN, "POST", "/keys", "{\"name\":\"ci\",\"scopes\":[\"read\"]}");
    String path = issued.headers().firstValue("Location").orElse("");
    String token = key("{\"name\":\"other\",\"scopes\":[\"read\"]}");
    assertEquals(200, get(token, "/jobs"));
    assertFalse(ask(ADMIN, "GET", "/keys", null).body().contains(token));
    assertFalse(ask(ADMIN, "GET", path, null).body().contains("\"key\""));
    HttpResponse<String> rotated = ask(ADMIN, "POST", path + "/rotate", "{\"overlap\":\"1h\"}");
    assertTrue(rotated.body().contains("previous_valid_until"), rotated.body());
    assertEquals(204, ask(ADMIN, "DELETE", path, null).statusCode());
    assertEquals(404, get(ADMIN, path));
  }

  @Test
  void aKeyIsShownWithoutALeader() {
    String body = "{\"name\":\"ci\",\"scopes\":[\"read\"]}";
    String path = ask(ADMIN, "POST", "/keys", body).headers().firstValue("Location").orElse("");
    server.replicator.readable = false;
    assertEquals(200, get(ADMIN, path + "?consistency=local"));
    assertEquals(Consistency.LOCAL, server.spy.last("key").argument(Consistency.class));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "{\"scopes\":[\"read\"]}                                              | /name",
        "{\"name\":\"a\"}                                                     | /scopes",
        "{\"name\":\"a\",\"scopes\":[\"all\"]}                                | /scopes/0",
        "{\"name\":\"a\",\"scopes\":[\"admin\"],\"queues\":[\"mail\"]}        | /scopes",
        "{\"name\":\"a\",\"scopes\":[\"read\"],\"expires_at\":\"2020-01-01T00:00:00Z\"} | /expires_at",
      })
  void rejectsAnInvalidKeyDefinition(String body, String pointer) {
    HttpResponse<String> refusal = ask(ADMIN, "POST", "/keys", body);
    assertEquals(400, refusal.statusCode());
    assertTrue(refusal.body().contains("\"pointer\":\"" + pointer + "\""), refusal.body());
  }

  @Test
  void aKeyWithALabelSeesAndChangesNothingElse() {
    String billing =
        key(
            "{\"name\":\"billing\",\"scopes\":[\"read\",\"write\",\"trigger\"],"
                + "\"labels\":{\"team\":\"billing\"}}");
    String label = ",\"labels\":{\"team\":\"billing\"}";
    assertEquals(201, ask(billing, "POST", "/jobs", job("own", label)).statusCode());
    assertEquals(201, ask(ADMIN, "POST", "/jobs", job("other", "")).statusCode());
    String list = ask(billing, "GET", "/jobs", null).body();
    assertTrue(list.contains("\"own\"") && !list.contains("\"other\""), list);
    assertFalse(list.contains("total"), list);
    assertEquals(200, get(billing, "/jobs/own"));
    for (String path : List.of("", "/status", "/executions", "/next", "/explain?at=0")) {
      assertEquals(404, get(billing, "/jobs/other" + path), path);
    }
    for (String path : List.of("/cancel", "/pause", "/resume", "/trigger")) {
      assertEquals(404, ask(billing, "POST", "/jobs/other" + path, "{}").statusCode(), path);
    }
    assertEquals(404, ask(billing, "DELETE", "/jobs/other", null).statusCode());
    assertEquals(403, ask(billing, "POST", "/jobs", job("new", "")).statusCode());
    assertEquals(403, ask(billing, "PUT", "/jobs/other", job("other", label)).statusCode());
    assertEquals(403, ask(billing, "PUT", "/calendars/strike", "{}").statusCode());
    assertEquals(403, ask(billing, "PUT", "/queues/mail", "{}").statusCode());
    assertEquals(403, get(billing, "/debug/cluster"));
    assertTrue(ask(billing, "GET", "/jobs?label=team:sales", null).body().contains("\"jobs\":[]"));
  }

  @Test
  void masksHeaderCredentialsForReadOnlyKeys() {
    String headers =
        ",\"webhook_headers\":{\"Authorization\":\"Basic eA==\",\"X-Api-Key\":\"{secret:k}\",\"Accept\":\"*/*\"}";
    assertEquals(201, ask(ADMIN, "POST", "/jobs", job("j", headers)).statusCode());
    String reader = key("{\"name\":\"r\",\"scopes\":[\"read\"]}");
    for (String path : List.of("/jobs/j", "/jobs")) {
      String seen = ask(reader, "GET", path, null).body();
      assertTrue(seen.contains("\"Authorization\":\"********\""), seen);
      assertTrue(seen.contains("{secret:k}") && seen.contains("*/*"), seen);
      assertTrue(ask(ADMIN, "GET", path, null).body().contains("Basic eA=="));
    }
    HttpResponse<String> back =
        ask(ADMIN, "PUT", "/jobs/j", job("j", headers.replace("Basic eA==", "********")));
    assertEquals(400, back.statusCode());
    assertTrue(back.body().contains("/webhook_headers/Authorization"), back.body());
  }

  @Test
  void secretsAreWrittenAndNeverReadBack() {
    String body = "{\"value\":\"s3cret-value\"}";
    assertEquals(201, ask(ADMIN, "PUT", "/secrets/billing", body).statusCode());
    assertEquals(200, ask(ADMIN, "PUT", "/secrets/billing", body).statusCode());
    assertEquals(200, get(ADMIN, "/secrets/billing"));
    String list = ask(ADMIN, "GET", "/secrets", null).body();
    assertTrue(list.contains("billing") && !list.contains("s3cret"), list);
    String team = key("{\"name\":\"t\",\"scopes\":[\"write\"],\"labels\":{\"team\":\"t\"}}");
    assertEquals(403, ask(team, "PUT", "/secrets/billing", body).statusCode());
    String thief = ",\"labels\":{\"team\":\"t\"},\"webhook_headers\":{\"X\":\"{secret:billing}\"}";
    assertEquals(403, ask(team, "POST", "/jobs", job("thief", thief)).statusCode());
    assertEquals(204, ask(ADMIN, "DELETE", "/secrets/billing", null).statusCode());
    assertEquals(404, get(ADMIN, "/secrets/billing"));
  }

  @Test
  void aKeyForAQueueMayPauseIt() {
    String mail = key("{\"name\":\"mail\",\"scopes\":[\"read\",\"write\"],\"queues\":[\"mail\"]}");
    assertEquals(201, ask(mail, "PUT", "/queues/mail", "{}").statusCode());
    assertEquals(403, ask(mail, "PUT", "/queues/sms", "{}").statusCode());
    assertEquals(201, ask(mail, "POST", "/jobs", job("m", ",\"queue\":\"mail\"")).statusCode());
    assertEquals(403, ask(mail, "POST", "/jobs", job("n", ",\"queue\":\"sms\"")).statusCode());
  }

  /// The queue's jobs would send the secrets to a receiver of the key holder's choice.
  @Test
  void aKeyForAQueueCannotMakeItUseSecrets() {
    String mail = key("{\"name\":\"mail\",\"scopes\":[\"read\",\"write\"],\"queues\":[\"mail\"]}");
    String signed = "{\"signing_secret\":\"billing\"}";
    for (String settings :
        List.of(
            signed,
            "{\"on_failure\":{\"url\":\"http://a.test/{secret:billing}\"}}",
            "{\"on_success\":{\"url\":\"http://a.test/?k={secret:billing}\"}}")) {
      assertEquals(403, ask(mail, "PUT", "/queues/mail", settings).statusCode(), settings);
    }
    String whole =
        "{\"signing_secret\":\"billing\",\"on_failure\":{\"url\":\"http://b.test/{secret:chat}\"}%s}";
    assertEquals(201, ask(ADMIN, "PUT", "/queues/mail", whole.formatted("")).statusCode());
    String limited = whole.formatted(",\"concurrency\":5");
    assertEquals(200, ask(mail, "PUT", "/queues/mail", limited).statusCode(), "as they were");
    String elsewhere = limited.replace("b.test", "a.test");
    assertEquals(403, ask(mail, "PUT", "/queues/mail", elsewhere).statusCode());
  }

  @Test
  void aKeyForSomeJobsCannotSendOAuthCredentialsAnywhere() {
    String mail = key("{\"name\":\"mail\",\"scopes\":[\"read\",\"write\"],\"queues\":[\"mail\"]}");
    String client =
        "\"token_url\":\"http://id.test/\",\"client_id\":\"c\",\"client_secret\":\"{secret:c}\"";
    String job =
        "{\"id\":\"a\",\"delay\":\"1h\",\"queue\":\"mail\",\"webhook_url\":\"http://a.test/\",\"oauth2\":{"
            + client
            + "}}";
    assertEquals(403, ask(mail, "POST", "/jobs", job).statusCode());
    assertEquals(201, ask(ADMIN, "POST", "/jobs", job).statusCode());
    assertEquals(
        403, ask(mail, "PATCH", "/jobs/a", "{\"webhook_url\":\"http://b.test/\"}").statusCode());

    String queue = "{\"oauth2\":{\"origin\":\"http://a.test\"," + client + "}}";
    assertEquals(403, ask(mail, "PUT", "/queues/mail", queue).statusCode());
    assertEquals(403, ask(mail, "PUT", "/queues/mail?dry_run=true", queue).statusCode());
    assertEquals(403, ask(mail, "PUT", "/queues/other?dry_run=true", "{}").statusCode());
    assertEquals(200, ask(mail, "PUT", "/queues/mail?dry_run=true", "{}").statusCode());
    assertEquals(201, ask(ADMIN, "PUT", "/queues/mail", queue).statusCode());
    assertEquals(200, ask(mail, "PUT", "/queues/mail", queue).statusCode());
    assertEquals(
        403, ask(mail, "PUT", "/queues/mail", queue.replace("a.test", "b.test")).statusCode());

    String team =
        key("{\"name\":\"team\",\"scopes\":[\"read\",\"write\"],\"labels\":{\"team\":\"a\"}}");
    String inQueue =
        "{\"id\":\"b\",\"delay\":\"1h\",\"queue\":\"mail\",\"labels\":{\"team\":\"a\"},\"webhook_url\":\"http://a.test/\"}";
    assertEquals(403, ask(team, "POST", "/jobs", inQueue).statusCode());
    assertEquals(201, ask(mail, "POST", "/jobs", inQueue).statusCode());
    assertEquals(200, ask(team, "PATCH", "/jobs/b", "{\"delay\":\"2h\"}").statusCode());
    assertEquals(
        403, ask(team, "PATCH", "/jobs/b", "{\"webhook_method\":\"DELETE\"}").statusCode());
  }

  @Test
  void whileKeysAreOptionalRequestsWithoutOneAreCounted() {
    restart(AccessMode.OPTIONAL);
    assertEquals(200, get(null, "/jobs"));
    assertEquals(200, get("what-a-proxy-asked-for", "/jobs"));
    assertEquals(401, get("sdb_mistyped", "/jobs"));
    assertEquals(401, get(null, "/keys"));
    String metrics = ask(null, "GET", "/metrics", null).body();
    assertTrue(
        metrics.contains("scheduled_db_requests_without_key_total{client=\"127.0.0.1\",} 2.0"),
        metrics.lines().filter(line -> line.contains("without_key")).toList().toString());
  }

  @Test
  void onlyTheAdministratorCreatesKeysWhileAuthIsOff() {
    restart(AccessMode.OFF);
    assertEquals(200, get("sdb_mistyped", "/jobs"));
    assertEquals(401, get(null, "/keys"));
    assertEquals(200, get(ADMIN, "/keys"));
  }

  @Test
  void aKeyIsNotReportedAsInvalidWhileKeysAreDisabled() {
    server.close();
    server =
        RunningServer.guarded(
            new WebOptions.Access(null, Set.of(), AccessMode.OFF, false, List::of, null));
    for (String key : new String[] {null, ADMIN, "sdb_unknown"}) {
      String body = ask(key, "GET", "/keys", null).body();
      assertTrue(body.contains("API keys are disabled: set ADMIN_KEY_FILE"), body);
    }
  }

  @Test
  void clusterEndpointsRequireTheTokenOrTheAdministratorKey() {
    assertEquals(200, get(RunningServer.TOKEN, "/backup"));
    assertEquals(200, get(ADMIN, "/backup"));
    assertEquals(401, get(null, "/backup"));
    assertEquals(403, get(key("{\"name\":\"a\",\"scopes\":[\"read\"]}"), "/backup"));
    assertEquals(401, get(RunningServer.TOKEN, "/jobs"));
  }

  @Test
  void aKeyWorksOnlyInItsNamespaces() {
    assertEquals(201, ask(ADMIN, "PUT", "/namespaces/billing", null).statusCode());
    assertEquals(201, ask(ADMIN, "PUT", "/namespaces/shop", "{\"max_jobs\":5}").statusCode());
    String billing =
        key("{\"name\":\"billing\",\"scopes\":[\"read\",\"write\"],\"namespaces\":[\"billing\"]}");
    String older = key("{\"name\":\"older\",\"scopes\":[\"read\",\"write\"]}");
    String every = key("{\"name\":\"support\",\"scopes\":[\"read\"],\"namespaces\":[\"*\"]}");
    assertEquals(200, get(billing, "/namespaces/billing/jobs"));
    assertEquals(403, get(billing, "/namespaces/shop/jobs"));
    assertEquals(403, get(billing, "/jobs"));
    assertEquals(403, get(billing, "/namespaces/-/jobs"));
    assertEquals(403, get(billing, "/slots?from=2030-01-01T00:00:00Z&to=2030-01-01T01:00:00Z"));
    assertEquals(200, get(older, "/jobs"));
    assertEquals(403, get(older, "/namespaces/billing/jobs"));
    assertEquals(200, get(every, "/namespaces/-/jobs"));
    assertEquals(200, get(ADMIN, "/namespaces/-/jobs"));
    HttpResponse<String> refusal = ask(billing, "PUT", "/namespaces/mine", null);
    assertEquals(403, refusal.statusCode());
    assertTrue(refusal.body().contains("it needs the scope admin"), refusal.body());
    String seen = ask(billing, "GET", "/namespaces", null).body();
    assertTrue(seen.contains("\"billing\"") && !seen.contains("\"shop\""), seen);
  }

  @Test
  void aKeyForAQueueOfAllNamespacesFindsItInEachOfThem() {
    assertEquals(201, ask(ADMIN, "PUT", "/namespaces/billing", null).statusCode());
    for (String queue : List.of("mail", "print")) {
      String job = job("in-" + queue, ",\"queue\":\"" + queue + "\"");
      assertEquals(201, ask(ADMIN, "POST", "/namespaces/billing/jobs", job).statusCode());
    }
    String mail =
        key("{\"name\":\"m\",\"scopes\":[\"read\"],\"queues\":[\"mail\"],\"namespaces\":[\"*\"]}");
    String seen = ask(mail, "GET", "/namespaces/-/jobs", null).body();
    assertTrue(seen.contains("in-mail") && !seen.contains("in-print"), seen);
  }

  @Test
  void aRoleGrantsItsScopes() {
    String viewer = key("{\"name\":\"screen\",\"role\":\"viewer\"}");
    assertEquals(200, get(viewer, "/jobs"));
    assertEquals(403, ask(viewer, "DELETE", "/jobs/a", null).statusCode());
    assertEquals(
        400,
        ask(ADMIN, "POST", "/keys", "{\"name\":\"x\",\"role\":\"viewer\",\"scopes\":[\"read\"]}")
            .statusCode());
    assertEquals(400, ask(ADMIN, "POST", "/keys", "{\"name\":\"x\"}").statusCode());
  }

  /// Calls are counted across teams, but hosts are named only to callers who can see all teams.
  @Test
  void receiversOfOtherTeamsAreNotNamed() {
    String reader = key("{\"name\":\"ci\",\"scopes\":[\"read\"]}");
    ask(ADMIN, "POST", "/jobs", "{\"timestamp\":1,\"webhook_url\":\"http://h\"}");
    assertTrue(ask(reader, "GET", "/activity", null).body().contains("\"host\":"));
    ask(ADMIN, "PUT", "/namespaces/billing", null);
    assertFalse(ask(reader, "GET", "/activity", null).body().contains("\"host\":"));
    assertTrue(ask(ADMIN, "GET", "/activity", null).body().contains("\"host\":"));
  }

  /// A namespace's administrator can issue keys for that namespace only.
  @Test
  void aNamespaceHasAdministratorsOfItsOwn() {
    ask(ADMIN, "PUT", "/namespaces/billing", null);
    String lead = key("{\"name\":\"lead\",\"scopes\":[\"admin\"],\"namespaces\":[\"billing\"]}");
    HttpResponse<String> issued =
        ask(lead, "POST", "/namespaces/billing/keys", "{\"name\":\"ci\",\"scopes\":[\"read\"]}");
    assertEquals(201, issued.statusCode(), issued.body());
    assertTrue(issued.body().contains("\"namespaces\":[\"billing\"]"), issued.body());
    assertEquals(403, ask(lead, "GET", "/keys", null).statusCode());
    assertEquals(403, get(lead, "/audit"));
    assertEquals(404, get(lead, "/namespaces/billing/audit"));
    assertEquals(403, ask(lead, "GET", "/backup", null).statusCode());
    assertEquals(403, ask(lead, "GET", "/backup/log", null).statusCode());
    String others = key("{\"name\":\"other\",\"scopes\":[\"read\"]}");
    String id = others.substring("sdb_".length(), others.lastIndexOf('_'));
    assertEquals(404, ask(lead, "DELETE", "/namespaces/billing/keys/" + id, null).statusCode());
  }
}
