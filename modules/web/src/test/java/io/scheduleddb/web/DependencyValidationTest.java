package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.after;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which dependencies are accepted.
@Tag("extended")
final class DependencyValidationTest {
  private final GraphFixture jobs = new GraphFixture();
  private final KeyedClient admin = jobs.admin;

  @AfterEach
  void stop() {
    jobs.close();
  }

  private void rejects(String fields, String part) {
    admin.expect(400, "POST", "/jobs", job("new", fields), part);
    admin.expect(400, "POST", "/jobs?dry_run=true", job("new", fields), part);
    admin.expect(400, "PUT", "/jobs/new", job("new", fields), part);
  }

  @Test
  void namesWhatIsWrong() {
    jobs.create("once", "'delay':'1h'");
    jobs.create("hourly", HOURLY);
    jobs.create("other", HOURLY);
    rejects(
        after("once", "typo"),
        "'pointer':'/after/1','detail':'there is no job `typo`".replace("`", "\\'"));
    rejects(after("team/once"), "/after/0");
    rejects("'after':[]", "must name at least one job");
    rejects(after("once", "once"), "is listed twice");
    rejects(after("once", "hourly"), "all predecessors must have the same type");
    rejects(after("hourly", "other"), "follow different schedules");
    rejects(after("once") + ",'type':'recurring'", "but the predecessors are one_time");
    rejects(after("once") + ",'pause_after_failures':2", "/pause_after_failures");
    rejects(after("once") + "," + HOURLY, "mutually exclusive");
    rejects(after("hourly") + ",'max_occurrences':2", "/max_occurrences");
    rejects(after("once") + ",'delay':'1s','max_delay':'2s'", "/max_delay");
    rejects("'delay':'1s','after_outcome':'any'", "/after_outcome");
    rejects("'manual':false", "a job needs exactly one of");
    rejects("'manual':true,'delay':'1s'", "mutually exclusive");
    assertEquals(3, admin.server().jobCount());
  }

  @Test
  void rejectsCyclesHoweverTheyArise() {
    admin.expect(409, "POST", "/jobs", job("a", after("a")), "a after a");
    String batch = "[%s,%s]".formatted(job("a", after("b")), job("b", after("a")));
    admin.expect(409, "POST", "/jobs/batch?atomic=true", batch, "a after b after a");
    admin.expect(409, "POST", "/jobs/batch?atomic=true&dry_run=true", batch, "a after b after a");
    jobs.diamond(HOURLY);
    admin.expect(
        409,
        "PUT",
        "/jobs/export",
        job("export", after("report")),
        "export after report after t2 after export");
    admin.expect(
        409,
        "PATCH",
        "/jobs/t1",
        "{" + after("export", "report") + "}",
        "/problems/dependency-cycle");

    // A job that has moved deeper takes its descendants with it.
    admin.expect(200, "PATCH", "/jobs/t1", "{" + after("t2") + "}");
    admin.expect(409, "PATCH", "/jobs/t2", "{" + after("t1") + "}", "t2 after t1 after t2");
    admin.expect(409, "PATCH", "/jobs/t1", "{" + after("report") + "}", "t1 after report after t1");
  }

  @Test
  void aBatchThatIsNotAtomicAcceptsPredecessorsThatComeFirst() {
    KeyedClient team = admin.issue("'scopes':['read','write'],'labels':{'team':'a'}");
    String label = ",'labels':{'team':'a'}";
    team.expect(
        200,
        "POST",
        "/jobs/batch",
        "[%s,%s]".formatted(job("a", HOURLY + label), job("b", after("a") + label)));
    assertHas("'id':'b','type':'recurring','after':['a']", jobs.get("/jobs?after=a"));
  }

  @Test
  void aRestrictedKeyCanDependOnlyOnItsOwnJobs() {
    String label = ",'labels':{'team':'a'}";
    jobs.create("foreign", HOURLY);
    KeyedClient team = admin.issue("'scopes':['read','write'],'labels':{'team':'a'}");
    String spy = job("spy", after("foreign") + label);
    team.expect(400, "POST", "/jobs", spy, "there is no job");
    team.expect(400, "PUT", "/jobs/spy", spy, "there is no job");
    team.expect(400, "POST", "/jobs/batch?atomic=true", "[" + spy + "]", "/0/after/0");
    team.expect(
        201,
        "POST",
        "/jobs/batch?atomic=true",
        "[%s,%s]".formatted(job("b", after("a") + label), job("a", HOURLY + label)));
    team.expect(400, "PATCH", "/jobs/b", "{" + after("foreign") + "}", "there is no job");

    jobs.create("hidden", after("b"));
    assertEquals(-1, team.expect(200, "GET", "/jobs/a/graph", "").body().indexOf("hidden"));
    team.expect(404, "GET", "/jobs/hidden/graph", "");
  }

  @Test
  void predecessorsAreInTheSameNamespace() {
    admin.expect(201, "PUT", "/namespaces/team", "{}");
    jobs.create("export", "'delay':'1h'");
    admin.expect(400, "POST", "/namespaces/team/jobs", job("b", after("export")), "/after/0");
    admin.expect(201, "POST", "/namespaces/team/jobs", job("export", "'delay':'1s'"));
    admin.expect(
        201, "POST", "/namespaces/team/jobs", job("b", after("export")), "'after':['export']");
    jobs.scheduler.advance(Duration.ofSeconds(2));
    assertEquals(List.of("team/b", "team/export"), jobs.called());
  }

  @Test
  void aJobCanBeReadAndWrittenBackWithoutAnEffect() {
    jobs.create("a", "'delay':'1s'");
    jobs.create("b", after("a") + ",'delay':'1m','after_outcome':'any','overlap_policy':'queue'");
    jobs.advanceHours(1);
    admin.expect(204, "DELETE", "/jobs/a", "");
    String stored = jobs.get("/jobs/b");
    assertEquals(stored, admin.expect(200, "PUT", "/jobs/b", stored).body().replace('"', '\''));
    admin.expect(200, "PATCH", "/jobs/b", "{'name':'B'}", "'status':'completed'");
    jobs.advanceHours(1);
    assertEquals(List.of("a", "b"), jobs.called());
  }

  @Test
  void aPredecessorKeepsItsTypeWhileJobsDependOnIt() {
    jobs.diamond(HOURLY);
    admin.expect(
        409, "PUT", "/jobs/export", job("export", "'delay':'1h'"), "while other jobs depend on it");
    admin.expect(
        409,
        "POST",
        "/jobs/t1/backfill",
        "{'from':'2026-01-01T00:00:00Z','to':'2026-01-02T00:00:00Z'}",
        "first job of its graph");
  }
}
