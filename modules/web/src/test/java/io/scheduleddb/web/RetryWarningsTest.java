package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.http.HttpResponse;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Responses describe a retry policy, and warn only if it won't do what it suggests.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RetryWarningsTest {
  private static final String ONCE = "'delay':'1h'";
  private final GraphFixture server = new GraphFixture();

  @AfterAll
  void close() {
    server.close();
  }

  private HttpResponse<String> preview(String schedule, String retry) {
    return server.admin.expect(
        200, "POST", "/jobs?dry_run=true", job("a", schedule + ",'retry':{" + retry + "}"));
  }

  private String warnings(String schedule, String retry) {
    return String.join(" ", preview(schedule, retry).headers().allValues("Warning"));
  }

  @Test
  void aDryRunHasThePolicyInWords() {
    assertHas("5 attempts over 40 seconds", preview(ONCE, "'max_attempts':5").body());
    assertHas(
        "attempts within 1 hour, or until the next scheduled time",
        preview(HOURLY, "'max_attempts':100,'max_age':'1h','until_next_execution':true").body());
  }

  @Test
  void fieldsWithoutAnEffectWarn() {
    assertHas("max_age of 1 day isn", warnings(ONCE, "'max_attempts':3,'max_age':'24h'"));
    assertEquals("", warnings(ONCE, "'max_attempts':3,'max_backoff':'24h'"));
    assertHas("max_attempts is 1", warnings(ONCE, "'max_attempts':1,'initial_backoff':'1m'"));
    assertHas("never retried", warnings(ONCE, "'max_age':'0s'"));
    assertHas("jitter of 20 minutes", warnings(HOURLY + ",'jitter':'20m'", "'max_age':'10m'"));
    assertHas(
        "stop at the next",
        warnings(HOURLY, "'max_attempts':100,'max_age':'2h','until_next_execution':true"));
  }

  @Test
  void giveUpAfterWarnsOnlyIfItIsNotReached() {
    for (String length : List.of("1s", "1h", "3d", "365d")) {
      assertEquals("", warnings(ONCE, "'give_up_after':'" + length + "'"));
    }
    assertHas("10 attempts over 1 hour", preview(ONCE, "'give_up_after':'1h'").body());
    assertEquals("", warnings(ONCE, "'give_up_after':'1h','initial_backoff':'1m'"));
    assertEquals("", warnings(HOURLY, "'give_up_after':'10m'"));
    assertHas("stop at the next", warnings(HOURLY, "'give_up_after':'2h'"));
    assertHas(
        "give_up_after of 1 hour isn't reached",
        warnings(ONCE, "'give_up_after':'1h','max_attempts':3"));
  }

  @Test
  void followingTheAdviceEndsTheWarnings() {
    String week = "'max_age':'7d'";
    assertHas("remove the other timing fields", warnings(ONCE, week + ",'max_attempts':9"));
    assertEquals("", warnings(ONCE, week));
    assertHas("within 7 days", preview(ONCE, week).body());
    String stops = "'max_attempts':100,'max_age':'2h','until_next_execution':";
    assertHas("to false and overlap_policy to allow", warnings(HOURLY, stops + "true"));
    assertEquals("", warnings(HOURLY + ",'overlap_policy':'allow'", stops + "false"));
  }

  @Test
  void retriesThatAnotherFieldPreventsAreNotPromised() {
    assertHas("never retried", warnings("'timestamp':'2025-01-01T00:00:00Z'", "'max_age':'24h'"));
    assertHas(
        "only while nothing has been sent",
        preview(ONCE + ",'delivery':'at_most_once'", "'max_attempts':5").body());
  }

  @Test
  void theRetriedFailuresAreStatedAndMustBePossible() {
    assertHas("1 attempt, without retries", preview(ONCE, "'on':[]").body());
    assertHas(", only on 503 or timeout", preview(ONCE, "'on':[503,'timeout']").body());
    assertHas("retry.on is empty", warnings(ONCE, "'on':[],'max_attempts':9"));
    assertHas("never retried", warnings(ONCE, "'on':['work_failed']"));
    assertEquals("", warnings(ONCE + ",'completion':'callback'", "'on':['work_failed']"));
    assertEquals("", warnings(ONCE, "'on':[]"));
    assertEquals("", warnings(ONCE, "'on':[503]"));
  }

  @Test
  void retriesThatCanSkipLaterRunsWarn() {
    String slow = "'max_attempts':10,'initial_backoff':'30s','max_backoff':'1h'";
    String continuing = slow + ",'until_next_execution':false";
    assertHas("(10 attempts over 5 hours) can make the job skip", warnings(HOURLY, continuing));
    assertEquals("", warnings(HOURLY, slow));
    assertEquals("", warnings(HOURLY + ",'overlap_policy':'allow'", continuing));
    assertEquals("", warnings(HOURLY, "'max_attempts':3"));
    assertEquals("", warnings(ONCE, slow));
  }

  @Test
  void defaultsThatAPatchSpellsOutDoNotWarn() {
    server.create(
        "patched", HOURLY + ",'retry':{'max_attempts':14,'multiplier':3,'max_backoff':'24h'}");
    for (String attempts : List.of("13", "3", "1")) {
      String patch = "{'retry':{'max_attempts':" + attempts + "}}";
      assertEquals(
          List.of(),
          server.admin.expect(200, "PATCH", "/jobs/patched", patch).headers().allValues("Warning"));
    }
  }

  private String summaryAfter(String method, String id, String body) {
    server.admin.expect(200, method, "/jobs/" + id, body);
    return server.admin.expect(200, "GET", "/jobs/" + id + "/next", "").body();
  }

  @Test
  void aPatchOfMaxAgeDerivesTheAttemptsUnlessTheyWereChosen() {
    server.create("keyed", ONCE + ",'concurrency_key':'k'");
    assertHas("within 1 hour", summaryAfter("PATCH", "keyed", "{'retry':{'max_age':'1h'}}"));
    assertHas("within 9 days", summaryAfter("PATCH", "keyed", "{'retry':{'max_age':'9d'}}"));
    assertHas("5 attempts over", summaryAfter("PATCH", "keyed", "{'retry':{'max_age':null}}"));
    server.create("chosen", ONCE + ",'retry':{'max_attempts':3}");
    assertHas("3 attempts over", summaryAfter("PATCH", "chosen", "{'retry':{'max_age':'1h'}}"));
  }
}
