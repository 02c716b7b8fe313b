package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A patch changes what it names.
class PolicyPatchTest {
  /// The test server's own default is five attempts.
  private static final String DEFAULT_RETRY =
      ",'retry':{'max_attempts':14,'multiplier':3,'max_backoff':'24h'}";

  private final GraphFixture server = new GraphFixture();

  @AfterEach
  void close() {
    server.close();
  }

  private void patch(String body) {
    server.admin.expect(200, "PATCH", "/jobs/a", body);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'max_attempts':13",
        "'jitter':'none'",
        "'max_age':'48h'",
        "'initial_backoff':'10m'"
      })
  @Tag("extended")
  void retriesStillStopAtTheNextExecution(String field) {
    server.scheduler.receiver.respondWith(503, null);
    server.create("a", HOURLY + DEFAULT_RETRY);
    patch("{'retry':{" + field + "}}");
    server.admin.expect(200, "PUT", "/jobs/a", server.get("/jobs/a"));
    server.advanceHours(5);
    assertHas("because the next execution starts", server.get("/jobs/a/executions"));
    assertFalse(server.get("/jobs/a/executions").contains("skipped"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      value = {
        "{'concurrency_key':'k'} | 'give_up_after':'PT24H' | {'concurrency_key':null}",
        "{'fixed_delay':'20m'} | 'max_backoff':'PT20M' | {'cron_expression':'0 * * * *'}"
      })
  void onlyOmittedFieldsFollowAKeyOrAFixedDelay(String change, String derived, String undo) {
    server.create("a", HOURLY);
    patch(change);
    assertHas(derived, server.get("/jobs/a"));
    patch(undo);
    assertHas("'retry':{'max_attempts':5", server.get("/jobs/a"));
    assertHas("'max_backoff':'PT24H'", server.get("/jobs/a"));

    server.admin.expect(200, "PUT", "/jobs/a", job("a", HOURLY + ",'retry':{'max_attempts':9}"));
    patch(change);
    assertHas("'max_attempts':9", server.get("/jobs/a"));
  }

  @Test
  void retriesThatContinuePastTheNextExecutionSurviveAPatchAndAReadJob() {
    server.create("a", HOURLY + DEFAULT_RETRY);
    patch("{'retry':{'until_next_execution':false}}");
    patch("{'description':'unrelated'}");

    server.admin.expect(
        200, "PUT", "/jobs/a", server.get("/jobs/a"), "'until_next_execution':false");
    assertHas("'max_attempts':14", server.get("/jobs/a"));
    patch("{'retry':{'until_next_execution':null}}");
    assertFalse(server.get("/jobs/a").contains("until_next_execution"));
  }

  @Test
  void anOverlapPolicyKeepsTheRuleForTriggeredRuns() {
    server.create("first", HOURLY);
    server.create("a", "'after':['first'],'triggered_runs':'skip'");
    patch("{'overlap_policy':'skip'}");
    assertHas("'triggered_runs':'skip'", server.get("/jobs/a"));
  }
}
