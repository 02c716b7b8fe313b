package io.scheduleddb.server.dev;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.RetryPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Three months of a [Shop]. Every incident is reported, every repair recovers, and nothing else
/// notifies. Each day runs from noon to noon, and begins with an `apply` and a trigger.
@Tag("extended")
class NinetyDaysTest {
  private static final Duration CODE_AGE = Duration.ofMinutes(10);

  private Shop shop;
  private Campaign campaign;
  private int day;
  private String repeatedAlarm = "";
  private int repetitions;

  @Test
  void everyIncidentAndNothingElseIsReported(@TempDir Path directory) throws IOException {
    try (Shop started = new Shop(directory)) {
      shop = started;
      campaign = new Campaign(shop, directory);
      days(3);
      stalls();
      failures();
      retries();
      harmlessChanges();
      days(90 - day);
      assertEquals(90, day);
      campaign.assertCalls();
    }
  }

  private void stalls() {
    incident("backup", 1, 14, () -> shop.stop("ops"), () -> shop.deploy("ops"));
    incident("invoices", 1, 4, () -> renameHandler("bill"), () -> renameHandler("invoice"));
    incident(
        "backup",
        2,
        4,
        () -> shop.cli("queues", "pause", "ops"),
        () -> shop.cli("queues", "resume", "ops"));
    incident(
        "statements",
        2,
        4,
        () -> shop.areStatementsReady = false,
        () -> shop.areStatementsReady = true);
    incident("payouts", 1, 3, this::blockPayouts, () -> shop.cli("jobs", "cancel", "audit"));
    // The dependent job has the same destination, so only its predecessor is reported.
    incident("export", 1, 4, () -> shop.stop("data"), () -> shop.deploy("data"));

    incident(
        "backup",
        2,
        2,
        () -> shop.snapshotTime = Duration.ofHours(36),
        () -> shop.snapshotTime = Duration.ZERO);
    incident("backup", 1, 4, () -> shop.stop("ops"), () -> shop.deploy("ops"));
  }

  /// The key's holder is reported after an hour, before the schedule has lost a time.
  private void blockPayouts() {
    shop.startAudit();
    days(1, "overdue audit");
  }

  private void failures() {
    incident("reindex", 1, 4, () -> shop.statuses.put("/reindex", 503), shop.statuses::clear);

    shop.statuses.put("/report", 503);
    days(1, "overdue report");
    days(4, "failed report");
    shop.statuses.clear();
    days(1, "recovered report");

    shop.statuses.putAll(Map.of("/report", 400, "/alarms", 503));
    days(2);
    shop.statuses.remove("/alarms");
    days(1, "failed report");
    days(2);
    shop.statuses.putAll(Map.of("/report", 200, "/alarms", 503));
    days(2);
    shop.statuses.clear();
    days(1, "recovered report");
  }

  private void retries() {
    shop.statuses.put("/ledger", 503);
    shop.create(
        NewJob.now()
            .id("code")
            .queue("data")
            .handler("sms")
            .misfireMaxAge(CODE_AGE)
            .retry(new RetryPolicy().maxAge(CODE_AGE)));
    shop.create(
        shop.call("ledger")
            .concurrencyKey("account")
            .retry(new RetryPolicy().maxAge(Duration.ofDays(3))));
    shop.statuses.put("/held", 503);
    shop.create(shop.call("held"));
    shop.advance(Duration.ofSeconds(5));
    shop.cli("jobs", "pause", "held");
    // Any further call would fail permanently, and be reported.
    shop.statuses.put("/held", 400);
    shop.cli("queues", "set", "data", "--order", "fair", "--key-concurrency", "none");
    shop.create(
        NewJob.now().id("removed").queue("data").handler("removed").concurrencyKey("tenant"));
    shop.create(NewJob.now().id("mail").queue("data").handler("charge").concurrencyKey("tenant"));
    shop.advance(Duration.ofSeconds(5));
    assertEquals(JobStatus.COMPLETED, shop.status("mail"));
    shop.cli("jobs", "cancel", "removed");
    days(1, "missed code", "overdue ledger");
    shop.statuses.clear();
    shop.cli("jobs", "resume", "held");
    days(1);
    assertEquals(JobStatus.COMPLETED, shop.status("ledger"));
    assertEquals(JobStatus.COMPLETED, shop.status("held"));
  }

  private void harmlessChanges() {
    shop.cli("jobs", "pause", "backup");
    shop.stop("ops");
    days(5);
    shop.deploy("ops");
    shop.cli("jobs", "resume", "backup");
    days(1, "missed backup");

    // A deployment of ten minutes, during which the invoices become due.
    shop.advance(Duration.ofHours(15).minusMinutes(1));
    shop.stop("billing");
    shop.advance(Duration.ofMinutes(10));
    shop.deploy("billing");
    shop.advance(Duration.ofHours(9).minusMinutes(9));
    day++;
  }

  private void renameHandler(String name) {
    shop.invoiceHandler = name;
    shop.deploy("billing");
  }

  private void incident(
      String job, int daysUntilReported, int daysUntilRepaired, Runnable cause, Runnable repair) {
    // A schedule loses times during each incident, and reports them up to once a day.
    repeatedAlarm = "missed " + job;
    repetitions = 0;
    cause.run();
    days(daysUntilReported, "overdue " + job);
    days(daysUntilRepaired - daysUntilReported);
    repair.run();
    days(1, "recovered " + job);
    days(1);
    assertEquals(job.equals("reindex"), repetitions == 0, repeatedAlarm + " by day " + day);
    repeatedAlarm = "";
  }

  private void days(int count, String... expected) {
    for (int i = 0; i < count; i++, day++) {
      shop.apply();
      if (day % 10 == 5) {
        assertEquals(List.of(), campaign.apply(), "on day " + day);
      }
      shop.cli("jobs", "trigger", "reindex");
      shop.advance(Duration.ofDays(1));
    }
    List<String> alarms = new ArrayList<>(shop.takeAlarms());
    repetitions += Collections.frequency(alarms, repeatedAlarm);
    alarms.removeIf(repeatedAlarm::equals);
    assertEquals(List.of(expected), alarms, "by day " + day);
  }
}
