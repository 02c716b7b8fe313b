package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobField;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.api.service.PauseService;
import io.scheduleddb.api.service.RedeliveryService;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// A worker job with default settings that is due at 02:00 each night, and what its worker and its
/// `on_failure` receiver have seen. The simulation begins at noon on the day before night 1.
final class NightlyJob {
  static final JobId ID = new JobId("job");
  private static final Precondition ANY = Precondition.none();

  private final Simulation simulation;
  private final LeaseFixture workers;
  private final JobValues fields =
      new JobValues()
          .set(JobSchema.ID, "job")
          .set(JobSchema.QUEUE, "work")
          .set(JobSchema.HANDLER, "run")
          .set(JobSchema.CRON_EXPRESSION, "0 2 * * *")
          .set(JobSchema.ON_FAILURE, new NotificationRule("http://alarms.test/"));

  NightlyJob(Simulation simulation) {
    this.simulation = simulation;
    this.workers = new LeaseFixture(simulation);
  }

  static Instant night(int number) {
    return Simulation.START.plus(Duration.ofDays(number).minusHours(10));
  }

  <T> NightlyJob set(JobField<T> field, @Nullable T value) {
    fields.set(field, value);
    return this;
  }

  void put() {
    JobDraft draft = new JobDraft(fields.copy(), null, null, NamespaceName.DEFAULT);
    simulation.ask(jobs -> jobs.replace(draft, ANY));
  }

  /// Lets time pass until a minute after each night up to `last`, without an outage.
  void waitThrough(int last) {
    for (int number = 1; number <= last; number++) {
      if (night(number).isAfter(simulation.now())) {
        simulation.sleep(Duration.between(simulation.now(), night(number).minusSeconds(15)));
        workers.advance(75);
      }
    }
  }

  void pause(@Nullable Misfire policy) {
    simulation.askServices(services -> services.pauses().pause(ID, null, policy, null, ANY));
  }

  void resume(@Nullable Misfire policy) {
    simulation.askServices(services -> services.pauses().resume(ID, policy, null, ANY));
  }

  int backfill(Instant from) {
    var request = new RedeliveryService.Backfill(from, simulation.now(), null, false, null);
    return simulation.askServices(it -> it.redeliveries().backfill(ID, request, ANY)).taken();
  }

  PauseService.Forecast forecast() {
    return simulation.askServices(
        services -> services.pauses().forecast(simulation.job("job"), simulation.now(), null, 100));
  }

  Instant trigger(@Nullable String payload) {
    return simulation.ask(jobs -> jobs.trigger(ID, null, null, payload, null, ANY)).due();
  }

  GrantedLease take() {
    workers.advance(1);
    List<GrantedLease> leases = workers.poll(10);
    assertEquals(1, leases.size(), "one execution runs at a time");
    return leases.getFirst();
  }

  void report(GrantedLease lease, LeaseReport.Action action) {
    workers.report(lease, action);
  }

  /// Completes all work, and returns the scheduled times in the order in which they ran.
  List<Instant> work() {
    List<Instant> ran = new ArrayList<>();
    for (workers.advance(2); ; workers.advance(2)) {
      List<GrantedLease> leases = workers.poll(10);
      if (leases.isEmpty()) {
        return ran;
      }
      assertEquals(1, leases.size(), "one execution runs at a time");
      ran.add(leases.getFirst().due());
      workers.report(leases.getFirst(), LeaseFixture.COMPLETE);
    }
  }

  /// Returns the oldest time and the count of each event `missed`.
  Map<Instant, Integer> missed() {
    workers.advance(1);
    Pattern event = Pattern.compile("\"missed\".*?\"scheduled_at\":\"(.*?)\".*\"count\":(\\d+)");
    return simulation.deliveries().stream()
        .flatMap(call -> event.matcher(String.valueOf(call.target().payload())).results())
        .collect(
            Collectors.toMap(
                each -> Instant.parse(each.group(1)), each -> Integer.valueOf(each.group(2))));
  }
}
