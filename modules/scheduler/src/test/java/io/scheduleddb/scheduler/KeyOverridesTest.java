package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Keys with their own limits. A job named `acme-7` has the key `acme`.
class KeyOverridesTest {
  private static final Queue.Rate HOURLY = new Queue.Rate(1, Duration.ofHours(1));

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    workers = new LeaseFixture(simulation);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  /// Limits each key to two jobs at a time, except for `acme`.
  private void set(
      boolean isFair, Queue.@Nullable Rate keyRate, KeyOverrides.@Nullable Limits acme) {
    Queue queue =
        Queue.unlimited("work")
            .copy(it -> {
              it.order = new Queue.Order(isFair, false);
              it.keyConcurrency = 2;
              it.keyRate = keyRate;
              it.keyOverrides = new KeyOverrides(acme == null ? Map.of() : Map.of("acme", acme));
            });
    simulation.apply(new QueueCommand.PutQueue(queue, false));
  }

  private static KeyOverrides.Limits concurrency(int limit) {
    return new KeyOverrides.Limits(limit, null);
  }

  private void create(String key, JobValues fields) {
    for (int i = 0; i < 10; i++) {
      workers.request(key + "-" + i, fields.set(JobSchema.CONCURRENCY_KEY, key));
    }
  }

  private void createBacklogs() {
    create("acme", new JobValues());
    create("other", new JobValues());
    workers.advance(1);
  }

  private Map<String, Long> polled() {
    return workers.polledIds().stream()
        .collect(Collectors.groupingBy(id -> id.split("-", -1)[0], Collectors.counting()));
  }

  private String explain(String id) {
    Instant due = simulation.store().reader().entries(simulation.job(id).number()).getFirst().due();
    return simulation
        .askServices(it -> it.insight().explain(new JobId(id), due, Consistency.LOCAL))
        .toString();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aKeyRunsUpToItsOwnConcurrencyAsSoonAsItIsSet(boolean isFair) {
    set(isFair, null, concurrency(5));
    createBacklogs();
    assertEquals(Map.of("acme", 5L, "other", 2L), polled());
    assertTrue(explain("acme-9").contains("key_concurrency=5"), explain("acme-9"));
    set(isFair, null, concurrency(8));
    assertEquals(Map.of("acme", 3L), polled());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLowerConcurrencyLetsRunningJobsFinishAndStartsNoOther(boolean isFair) {
    set(isFair, null, concurrency(8));
    create("acme", new JobValues());
    workers.advance(1);
    List<GrantedLease> running = workers.poll(3);
    set(isFair, null, null);

    assertEquals(Map.of(), polled());
    workers.report(running.get(0), LeaseFixture.COMPLETE);
    assertEquals(Map.of(), polled());
    workers.report(running.get(1), LeaseFixture.COMPLETE);
    assertEquals(List.of("acme-3"), workers.polledIds());
  }

  @Test
  void aKeyStartsAtItsOwnRateAsSoonAsItIsSet() {
    set(true, HOURLY, null);
    createBacklogs();
    assertEquals(Map.of("acme", 1L, "other", 1L), polled());

    set(true, HOURLY, new KeyOverrides.Limits(10, new Queue.Rate(1, Duration.ofSeconds(10), 3)));
    assertEquals(Map.of("acme", 3L), polled());
    assertTrue(explain("acme-9").contains("key_rate of 1 per 10 seconds"), explain("acme-9"));
    workers.advance(11);
    assertEquals(Map.of("acme", 1L), polled());
  }

  @Test
  void callsArriveAtTheRateOfTheirKey() {
    set(true, HOURLY, new KeyOverrides.Limits(0, new Queue.Rate(1, Duration.ofSeconds(2))));
    JobValues call =
        new JobValues().set(JobSchema.WEBHOOK_URL, "http://crm.test/").set(JobSchema.QUEUE, "work");
    create("acme", call);
    create("other", call);
    workers.advance(9);
    assertEquals(5 + 1, simulation.deliveries().size());
  }
}
