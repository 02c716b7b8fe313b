package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.ClusterView.Role;
import io.scheduleddb.api.log.MemberStatus;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.telemetry.Telemetry;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Tests `GET /metrics`.
final class MetricsTest {
  private static final String JOB = "{\"id\":\"a\",\"delay\":\"1h\",\"webhook_url\":\"http://h\"}";
  private static final String JSON = "application/json";
  private static final String SILENCE = "scheduled_db_raft_member_silence_seconds";

  private RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private void expect(Map<String, Double> expected) {
    Scrape scrape = Scrape.of(server);
    Map<String, Double> found = new TreeMap<>();
    expected.keySet().forEach(series -> found.put(series, scrape.value(series)));
    assertEquals(new TreeMap<>(expected), found);
  }

  private void see(
      Role role, @Nullable String leader, List<ClusterView.Member> members, @Nullable String bad) {
    server.replicator.view =
        new ClusterView(
            "n1", "n1~a", role, leader, 3, 5000, 4000, members, null, bad, leader != null);
  }

  @Test
  void countsTheEventsThatModulesReport() {
    Telemetry telemetry = server.rest.telemetry();
    telemetry.deliveries().attempted(timeout());
    telemetry.deliveries().recorded(Outcome.SKIPPED, 3);
    telemetry.deliveries().granted();
    telemetry.deliveries().purged(7);
    telemetry.log().applied(2, 20, Duration.ofMillis(6));
    telemetry.log().synced(Duration.ofMillis(4));
    telemetry.log().leaderChanged();
    telemetry.store().committed(Duration.ofNanos(200_000));
    telemetry.store().checkpointed(Duration.ofMillis(30));
    telemetry.link().asked(Telemetry.RequestResult.REFUSED);
    expect(
        Map.ofEntries(
            Map.entry("scheduled_db_attempts_total{error_type=\"timeout\"}", 1.0),
            Map.entry("scheduled_db_attempts_total{error_type=\"none\"}", 0.0),
            Map.entry("scheduled_db_occurrences_total{outcome=\"skipped\"}", 3.0),
            Map.entry("scheduled_db_lateness_seconds_bucket{le=\"0.001\"}", 0.0),
            Map.entry("scheduled_db_lateness_seconds_bucket{le=\"0.005\"}", 1.0),
            Map.entry("scheduled_db_lateness_seconds_bucket{le=\"60.0\"}", 1.0),
            Map.entry("scheduled_db_call_duration_seconds_count", 1.0),
            Map.entry("scheduled_db_grants_total", 1.0),
            Map.entry("scheduled_db_ledger_purged_total", 7.0),
            Map.entry("scheduled_db_apply_duration_seconds_sum", 0.006),
            Map.entry("scheduled_db_applied_entries_total", 2.0),
            Map.entry("scheduled_db_applied_commands_total", 20.0),
            Map.entry("scheduled_db_raft_log_sync_duration_seconds_sum", 0.004),
            Map.entry("scheduled_db_raft_leader_changes_total", 1.0),
            Map.entry("scheduled_db_storage_commit_duration_seconds_bucket{le=\"1.0E-4\"}", 0.0),
            Map.entry("scheduled_db_storage_commit_duration_seconds_bucket{le=\"2.5E-4\"}", 1.0),
            Map.entry("scheduled_db_storage_checkpoint_duration_seconds_count", 1.0),
            Map.entry("scheduled_db_link_requests_total{result=\"refused\"}", 1.0),
            Map.entry("scheduled_db_link_requests_total{result=\"ok\"}", 0.0)));
  }

  private static Attempt timeout() {
    Instant now = InProcessScheduler.NOW;
    return new Attempt(
        1,
        "n1",
        1,
        Duration.ofMillis(4),
        new Attempt.Result(now, now.plusMillis(30), 0, null, ErrorType.TIMEOUT, "x", null));
  }

  /// Reports a different value for each field, so that a gauge can't read the wrong one unnoticed.
  private void reportOldestDue(Instant due) {
    server.spy.intercept(
        "vitals", _ -> new Telemetry.Vitals(2, 9, 7, List.of(5L), due, 3, 4, null));
  }

  @Test
  void readsTheNode() {
    server.create(JOB);
    reportOldestDue(InProcessScheduler.NOW.minusMillis(2500));
    server.spy.intercept("backlog", _ -> new JobService.Backlog(3, 4, 5, 0));
    expect(
        Map.ofEntries(
            Map.entry("scheduled_db_build_info{version=\"1.2.3\"}", 1.0),
            Map.entry("scheduled_db_ready", 1.0),
            Map.entry("scheduled_db_healthy", 1.0),
            Map.entry("scheduled_db_jobs{status=\"pending\"}", 1.0),
            Map.entry("scheduled_db_jobs{status=\"failed\"}", 0.0),
            Map.entry("scheduled_db_slot_entries{slot=\"current\"}", 3.0),
            Map.entry("scheduled_db_slot_entries{slot=\"next\"}", 4.0),
            Map.entry("scheduled_db_slot_entries{slot=\"overdue\"}", 5.0),
            Map.entry("scheduled_db_calls_in_flight", 2.0),
            Map.entry("scheduled_db_calls_in_flight_limit", 9.0),
            Map.entry("scheduled_db_buffered_entries", 7.0),
            Map.entry("scheduled_db_schedule_searches", 4.0),
            Map.entry("scheduled_db_dispatcher_stall_seconds", 0.0),
            Map.entry("scheduled_db_oldest_due_age_seconds", 2.5),
            Map.entry("scheduled_db_granted_slots", 1.0),
            Map.entry("scheduled_db_raft_term", 3.0),
            Map.entry("scheduled_db_raft_commit_index", 42.0),
            Map.entry("scheduled_db_raft_applied_index", 42.0),
            Map.entry("scheduled_db_raft_apply_lag_entries", 0.0),
            Map.entry("scheduled_db_raft_is_leader", 1.0),
            Map.entry("scheduled_db_raft_has_leader", 1.0),
            Map.entry("scheduled_db_members", 2.0),
            Map.entry("scheduled_db_raft_is_listener", 0.0),
            Map.entry("scheduled_db_voters", 2.0),
            Map.entry("scheduled_db_follower_lag_entries", 1.0),
            Map.entry("scheduled_db_storage_bytes", 4096.0),
            Map.entry("scheduled_db_storage_wal_bytes", 1024.0),
            Map.entry("scheduled_db_disk_used_ratio", 0.25),
            Map.entry("scheduled_db_disk_limit_ratio", 0.8),
            Map.entry("scheduled_db_disk_limit_usage_ratio", 0.3125),
            Map.entry("scheduled_db_storage_full", 0.0)));
  }

  @Test
  void readsTheNodeOnceForAllGauges() {
    Scrape.of(server);
    assertEquals(1, server.spy.invocations("backlog").size());
  }

  @Test
  void reportsNoAgeForFutureEntries() {
    reportOldestDue(InProcessScheduler.NOW.plusMillis(1));
    expect(Map.of("scheduled_db_oldest_due_age_seconds", 0.0));
  }

  @Test
  void allSeriesExceptRequestsAndMembersExistBeforeTheNodeServes() {
    Map<String, Double> served = Scrape.of(server).values();
    server.close();
    server = RunningServer.starting();
    Map<String, Double> first = Scrape.of(server).values();
    served.keySet().removeIf(name -> name.contains("http_request") || name.startsWith(SILENCE));
    first.keySet().removeIf(name -> name.contains("http_request"));
    assertEquals(served.keySet(), first.keySet());
    // An age of 0 would report a fresh backup whenever a node starts.
    assertTrue(first.remove("scheduled_db_backup_age_seconds") > 1e9);
    first.forEach((series, value) -> {
      boolean ours = series.startsWith("scheduled_db_") && !series.contains("_info{");
      assertTrue(!ours || value == 0, series + " is " + value);
    });
  }

  @Test
  void readyAndHealthyMatchTheProbes() {
    see(Role.CANDIDATE, null, StubReplicator.MEMBERS, null);
    assertEquals(503, server.get("/health/ready").statusCode());
    assertEquals(200, server.get("/health").statusCode());
    expect(
        Map.of(
            "scheduled_db_ready", 0.0,
            "scheduled_db_healthy", 1.0,
            "scheduled_db_raft_has_leader", 0.0,
            "scheduled_db_raft_is_leader", 0.0,
            "scheduled_db_raft_apply_lag_entries", 1000.0));
    see(Role.CANDIDATE, null, StubReplicator.MEMBERS, "there is no leader");
    assertEquals(503, server.get("/health").statusCode());
    expect(Map.of("scheduled_db_ready", 0.0, "scheduled_db_healthy", 0.0));
  }

  @Test
  void removesTheSeriesOfARemovedMember() {
    expect(Map.of(SILENCE + "{member=\"n2\"}", 0.03));
    ClusterView.Member own = StubReplicator.MEMBERS.getFirst();
    ClusterView.Member late =
        new ClusterView.Member(
            "n3~c", "n3:7000", null, Role.FOLLOWER, MemberStatus.DOWN, 40, Duration.ofSeconds(75));
    see(Role.LEADER, "n1~a", List.of(own, late), null);
    Scrape scrape = Scrape.of(server);
    assertEquals(75, scrape.value(SILENCE + "{member=\"n3\"}"));
    assertFalse(scrape.text().contains("member=\"n2\""), scrape.text());
  }

  @Test
  void aFollowerHasNoSeriesOfMembers() {
    assertTrue(Scrape.of(server).text().contains(SILENCE));
    List<ClusterView.Member> unheard =
        StubReplicator.MEMBERS.stream()
            .map(m ->
                new ClusterView.Member(m.id(), m.address(), null, m.role(), m.status(), -1, null))
            .toList();
    see(Role.FOLLOWER, "n2~b", unheard, null);
    String text = Scrape.of(server).text();
    assertFalse(text.contains(SILENCE), text);
  }

  @Test
  void reportsEachMonitoredQueue() {
    server.fillQueue("mail");
    server.post("/queues/mail/pause", "");
    server.put("/queues/sms", JSON, "{}");
    expect(
        Map.of(
            "scheduled_db_queue_waiting{queue=\"mail\"}", 3.0,
            "scheduled_db_queue_oldest_wait_seconds{queue=\"mail\"}", 90.0,
            "scheduled_db_queue_in_flight{queue=\"mail\"}", 2.0,
            "scheduled_db_queue_in_flight{queue=\"sms\"}", Double.NaN,
            "scheduled_db_queue_retrying{queue=\"mail\"}", 0.0,
            "scheduled_db_queue_paused{queue=\"mail\"}", 1.0,
            "scheduled_db_queue_paused{queue=\"sms\"}", 0.0,
            "scheduled_db_queues_left_out", 0.0));
  }

  @Test
  void reportsOmittedQueuesAndRemovesDeletedOnes() {
    for (String name : List.of("a", "b", "c")) {
      server.put("/queues/" + name, JSON, "{}");
    }
    server.spy.intercept(
        "monitored", _ -> server.scheduler.services().queues().queues("", 2, Consistency.LOCAL));
    expect(
        Map.of(
            "scheduled_db_queue_waiting{queue=\"a\"}", 0.0,
            "scheduled_db_queue_waiting{queue=\"c\"}", Double.NaN,
            "scheduled_db_queues_left_out", 1.0));
    server.send(server.request("/queues/a").DELETE());
    expect(
        Map.of(
            "scheduled_db_queue_waiting{queue=\"a\"}", Double.NaN,
            "scheduled_db_queue_waiting{queue=\"c\"}", 0.0,
            "scheduled_db_queues_left_out", 0.0));
  }

  @Test
  void countsNewJobsOnly() {
    server.post("/jobs?dry_run=true", JOB);
    server.create(JOB);
    server.create(JOB);
    server.post("/jobs/batch", "[" + JOB + "," + JOB.replace("\"a\"", "\"b\"") + ",{}]");
    expect(Map.of("scheduled_db_jobs_created_total", 2.0));
  }

  @Test
  void countsRefusalsByTheirReason() {
    server.create("{");
    server.create("{}");
    server.get("/jobs/none");
    server.get("/nowhere");
    server.post("/health", "");
    server.send(server.request("/cluster/snapshot"));
    server.get("/jobs/" + "x".repeat(9000));
    expect(
        Map.of(
            "scheduled_db_refusals_total{reason=\"invalid-request\"}", 3.0,
            "scheduled_db_refusals_total{reason=\"not-found\"}", 2.0,
            "scheduled_db_refusals_total{reason=\"method-not-allowed\"}", 1.0,
            "scheduled_db_refusals_total{reason=\"unauthorized\"}", 1.0,
            "scheduled_db_refusals_total{reason=\"internal\"}", 0.0));
  }

  @Test
  @Tag("extended")
  void aThousandPathsAndJobsMakeNoMoreSeriesThanOne() {
    for (String path : List.of("/odd/", "/jobs/job-", "/odd?x=", "/cluster/nodes/", "/a/b/c/d/")) {
      server.get(path + 0);
    }
    Scrape.of(server);
    int before = Scrape.of(server).values().size();
    for (int i = 1; i <= 200; i++) {
      for (String path :
          List.of("/odd/", "/jobs/job-", "/odd?x=", "/cluster/nodes/", "/a/b/c/d/")) {
        server.get(path + i);
      }
    }
    assertEquals(before, Scrape.of(server).values().size());
  }

  @Test
  void oddMethodsMakeNoMoreSeriesThanOne() {
    server.send(server.request("/jobs").method("ODD0", BodyPublishers.noBody()));
    Scrape.of(server);
    int before = Scrape.of(server).values().size();
    for (int i = 1; i <= 50; i++) {
      server.send(server.request("/jobs").method("ODD" + i, BodyPublishers.noBody()));
    }
    assertEquals(before, Scrape.of(server).values().size());
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void showsTheProcessAsPrometheusClientsDo() {
    Scrape scrape = Scrape.of(server);
    double start = scrape.value("process_start_time_seconds");
    double now = System.currentTimeMillis() / 1000.0;
    assertTrue(start > now - 3600 && start < now, "started at " + start);
    assertTrue(scrape.value("process_cpu_seconds_total") >= 1, scrape.text());
    assertTrue(scrape.value("process_resident_memory_bytes") > 20e6, scrape.text());
    double open = scrape.value("process_open_fds");
    assertTrue(open > 3 && open < scrape.value("process_max_fds"), scrape.text());
  }

  @Test
  void namesTheMetersOfTheJvmAsPrometheusDoes() {
    String text = Scrape.of(server).text();
    assertTrue(text.contains("\nmemory_used_heap_bytes "), text);
    assertFalse(text.contains("scope="), text);
  }

  @Test
  void servesOpenMetricsOnRequest() {
    var open =
        server.send(server.request("/metrics").header("Accept", "application/openmetrics-text"));
    assertTrue(open.body().endsWith("# EOF\n"), open.body());
    String type = open.headers().firstValue("Content-Type").orElse("");
    assertTrue(type.startsWith("application/openmetrics-text"), type);
  }
}
