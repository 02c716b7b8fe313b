package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.FIRST_RUN;
import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.after;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests the executions of dependent jobs: their rebuilt requests, their age and their overlap.
final class DependentExecutionTest {
  private static final String REPORT = "/jobs/report/executions/" + FIRST_RUN;

  private final GraphFixture jobs = new GraphFixture();
  private final ScriptedReceiver receiver = jobs.scheduler.receiver;

  @AfterEach
  void stop() {
    jobs.close();
  }

  @Test
  void aRestrictedKeySeesOnlyTheResultsOfItsOwnJobs() {
    String label = ",'labels':{'team':'a'}";
    jobs.create("foreign", HOURLY);
    jobs.create("own", after("foreign") + label);
    jobs.create("report", after("foreign", "own") + label);
    receiver.respondTo("foreign", 200, "salaries");
    receiver.respondTo("own", 200, "totals");
    jobs.advanceHours(1);
    KeyedClient team = jobs.admin.issue("'scopes':['read'],'labels':{'team':'a'}");

    String shown = team.expect(200, "GET", REPORT, "").body();
    assertHas("totals", shown);
    assertFalse(shown.contains("salaries"), shown);
    assertHas("result_omitted", shown);

    jobs.admin.expect(204, "DELETE", "/jobs/foreign", "");
    jobs.create("foreign", HOURLY + label);
    assertFalse(team.expect(200, "GET", REPORT, "").body().contains("salaries"));
    assertHas("salaries", jobs.get(REPORT));
  }

  @Test
  void aRequestMayDifferOnceAPredecessorHasEndedAgain() {
    jobs.create("export", HOURLY);
    jobs.create("report", after("export") + ",'after_outcome':'any'");
    receiver.respondTo("export", 400, "first");
    jobs.advanceHours(1);
    assertFalse(jobs.get(REPORT).contains("may_differ"));

    receiver.respondTo("export", 200, "second");
    jobs.post(202, "/jobs/export/executions/" + FIRST_RUN + "/redeliver", "");
    assertHas("'may_differ':true", jobs.get(REPORT));

    jobs.post(202, REPORT + "/redeliver", "");
    assertFalse(jobs.get(REPORT).contains("may_differ"));
    assertHas("'may_differ':true", jobs.get(REPORT + "?attempt=1"));
  }

  @Test
  void aRequestKeepsItsPredecessorsWhenTheJobGetsOthers() {
    jobs.create("export", HOURLY);
    jobs.create("other", HOURLY);
    jobs.create("report", after("export"));
    receiver.respondTo("export", 200, "rows");
    jobs.advanceHours(1);

    jobs.admin.expect(200, "PATCH", "/jobs/report", "{" + after("other") + "}");

    assertHas("rows", jobs.get(REPORT));
    assertHas("'job_changed':true", jobs.get(REPORT));
  }

  @Test
  void theMaximumAgeInAQueueExcludesTheTimeThatPredecessorsTook() {
    String queued = after("export") + ",'queue':'q','misfire_max_age':'1m'";
    jobs.admin.expect(201, "PUT", "/queues/q", "{'concurrency':1}");
    jobs.create("first", HOURLY);
    jobs.create("export", after("first") + ",'delay':'10m'");
    jobs.create("report", queued + ",'concurrency_key':'k'");
    jobs.admin.expect(201, "POST", "/jobs", "{'id':'work','handler':'h'," + queued + "}");
    String work = "/jobs/work/executions/" + FIRST_RUN;
    Instant release = Instant.parse(FIRST_RUN).plus(Duration.ofMinutes(10));

    jobs.scheduler.advance(Duration.between(InProcessScheduler.NOW, release).plusSeconds(30));
    assertHas("'state':'completed'", jobs.get(REPORT));
    assertHas("'state':'waiting'", jobs.get(work));

    jobs.scheduler.advance(Duration.ofMinutes(1));
    assertHas("'state':'missed'", jobs.get(work));
  }

  @Test
  void aReleasedExecutionWaitsForATriggeredOneThatBeganLater() {
    jobs.create("export", "'manual':true");
    jobs.create("report", after("export"));
    jobs.scheduler.callsTake("https://example.com/export", Duration.ofSeconds(2));
    jobs.scheduler.callsTake("https://example.com/report", Duration.ofSeconds(5));
    jobs.post(202, "/jobs/export/trigger", "");
    jobs.post(202, "/jobs/report/trigger", "");

    jobs.scheduler.advance(Duration.ofSeconds(4));
    assertEquals(List.of("export", "report"), jobs.called());
    jobs.scheduler.advance(Duration.ofSeconds(2));
    assertEquals(List.of("report"), jobs.called());
  }

  /// Strict parsers reject duplicate names, and would then reject all leases of a response.
  @Test
  void aResultWithDuplicateNamesIsPassedAsAString() {
    jobs.create("export", HOURLY);
    jobs.create("report", after("export"));
    receiver.respondTo("export", 200, "{\"a\":1,\"a\":2}");
    jobs.advanceHours(1);
    assertHas("'result':'{", jobs.body("report"));
  }
}
