package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// A key grants nothing after its deletion or expiry, neither directly nor through other keys.
@Tag("extended")
final class KeyLifetimeTest {
  private static final String EXPIRY = "'expires_at':'2027-01-01T00:00:00";

  private final KeyedClient admin = KeyedClient.administrator();

  @AfterEach
  void stop() {
    admin.close();
  }

  @ParameterizedTest
  @CsvSource({
    "GET,/jobs/j",
    "GET,/jobs/absent",
    "GET,/jobs",
    "GET,/jobs/j?consistency=leader",
    "GET,/keys",
    "GET,/backup",
    "GET,/audit",
    "DELETE,/jobs/j",
    "POST,/jobs/j/trigger",
    "PUT,/namespaces/new"
  })
  void aNodeThatHasNotAppliedTheDeletionRejectsTheKey(String method, String path) {
    admin.expect(201, "POST", "/jobs", "{'id':'j','delay':'1h'}");
    KeyedClient deleted = admin.issue("'role':'admin'");
    admin
        .server()
        .replicator
        .unapplied
        .set(() -> admin.server().scheduler.services().keys().delete(deleted.id()));
    deleted.expect(401, method, path, "");
    admin.expect(200, "GET", "/jobs/j", "");
  }

  @Test
  void localReadsAndDiagnosticsNeedNoLeader() {
    KeyedClient viewer = admin.issue("'role':'viewer'");
    admin.server().replicator.readable = false;
    viewer.expect(200, "GET", "/jobs?consistency=local", "");
    viewer.expect(200, "GET", "/debug/cluster", "");
  }

  @Test
  void aKeyCanDeleteItself() {
    KeyedClient lead = admin.issue("'role':'admin'");
    lead.expect(204, "DELETE", "/keys/" + lead.id(), "");
  }

  @Test
  void aNewKeyExpiresNoLaterThanItsCreator() {
    KeyedClient lead = admin.issue("'role':'admin'," + EXPIRY + "Z'");
    String key = "{'name':'ci','role':'viewer'%s}";
    lead.expect(201, "POST", "/keys", key.formatted(""), EXPIRY);
    lead.expect(
        201, "POST", "/keys", key.formatted(",'expires_at':'2026-06-01T00:00:00Z'"), "2026-06-01");
    lead.expect(
        400, "POST", "/keys", key.formatted(",'expires_at':'2027-01-01T00:00:01Z'"), "/expires_at");
    KeyedClient permanent = admin.issue("'role':'admin'");
    assertFalse(
        permanent.expect(201, "POST", "/keys", key.formatted("")).body().contains("expires_at"));
  }

  @Test
  void aKeyCannotRotateOneThatOutlivesIt() {
    KeyedClient lead = admin.issue("'role':'admin'," + EXPIRY + "Z'");
    lead.expect(403, "POST", "/keys/" + admin.issue("'role':'admin'").id() + "/rotate", "");
    lead.expect(200, "POST", "/keys/" + lead.issue("'role':'viewer'").id() + "/rotate", "");
    lead.expect(200, "POST", "/keys/" + lead.id() + "/rotate", "");
  }

  @Test
  void aTeamsKeyCannotBeNamedLikeTheAdministrator() {
    admin.expect(201, "PUT", "/namespaces/shop", "");
    KeyedClient lead = admin.issue("'role':'admin','namespaces':['shop']");
    String key = "{'name':'administrator','role':'viewer'}";
    lead.expect(400, "POST", "/namespaces/shop/keys", key, "/name");
    admin.expect(201, "POST", "/keys", key);
  }

  @ParameterizedTest
  @CsvSource({"/namespaces/shop/jobs,shop/", "/namespaces/shop/jobs/report,shop/report"})
  void aDenialIsAuditedWithItsNamespace(String path, String subject) throws Exception {
    admin.issue("'role':'viewer'").expect(403, "GET", path, "");
    Await.within(Duration.ofSeconds(20))
        .untilValue(
            "the denial is audited with the subject " + subject,
            () -> admin.expect(200, "GET", "/audit", "").body(),
            it -> it.contains("\"subject\":\"" + subject + "\""));
  }
}
