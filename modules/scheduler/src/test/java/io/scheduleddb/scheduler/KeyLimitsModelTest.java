package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Changes the limits of a queue and of single keys at random, and compares each poll with a model
/// in which every key is alone: it gets exactly what its own limits and holds allow, in order.
///
/// Each rate is new and so slow that only its burst counts.
class KeyLimitsModelTest {
  private static final Duration HOLD = Duration.ofMillis(4_500);

  private final List<Customer> customers =
      List.of(new Customer("acme"), new Customer("bolt"), new Customer("core"));

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture workers;
  private Random random;
  private boolean isFair;
  private int keyConcurrency;
  private Queue.@Nullable Rate keyRate;
  private int serial;

  private final class Customer {
    final String key;
    final Deque<String> waiting = new ArrayDeque<>();
    final List<GrantedLease> running = new ArrayList<>();
    final Map<Queue.Rate, Integer> starts = new HashMap<>();
    int ownConcurrency;
    Queue.@Nullable Rate ownRate;
    Instant heldUntil = Instant.MIN;

    Customer(String key) {
      this.key = key;
    }

    List<String> start() {
      int limit = ownConcurrency > 0 ? ownConcurrency : keyConcurrency;
      Queue.Rate rate = ownRate != null ? ownRate : keyRate;
      List<String> started = new ArrayList<>();
      while (!waiting.isEmpty()
          && simulation.now().isAfter(heldUntil)
          && (limit == 0 || running.size() + started.size() < limit)
          && (rate == null || starts.merge(rate, 1, Integer::sum) <= rate.burst())) {
        started.add(waiting.remove());
      }
      return started;
    }
  }

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("seeds", 20));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachKeyGetsWhatItsOwnLimitsAllow(int seed) {
    random = new Random(new Random(seed).nextLong());
    isFair = random.nextInt(3) > 0;
    try (Simulation started = new Simulation(directory, seed)) {
      simulation = started;
      workers = new LeaseFixture(simulation);
      changeQueue();
      // The history ends before any lease expires.
      for (int step = 0; step < 55; step++) {
        act(customers.get(random.nextInt(customers.size())));
        workers.advance(1);
        checkPoll(step);
      }
    }
  }

  private void act(Customer customer) {
    switch (random.nextInt(10)) {
      case 0 -> changeQueue();
      case 1, 2, 3 -> {
        customer.ownConcurrency = random.nextBoolean() ? 0 : 1 + random.nextInt(4);
        customer.ownRate = rate();
        // A key that returns to the queue's rate may or may not begin with the whole burst.
        keyRate = keyRate == null ? null : rate();
        put();
      }
      case 4, 5 -> {
        customer.running.forEach(lease -> workers.report(lease, LeaseFixture.COMPLETE));
        customer.running.clear();
      }
      case 6 -> reportRateLimit(customer);
      default -> {
        for (int left = 1 + random.nextInt(5); left > 0; left--) {
          String id = customer.key + "-" + serial++;
          workers.request(id, new JobValues().set(JobSchema.CONCURRENCY_KEY, customer.key));
          customer.waiting.add(id);
        }
      }
    }
  }

  private void changeQueue() {
    keyConcurrency = isFair && random.nextInt(3) > 0 ? 0 : 1 + random.nextInt(3);
    keyRate = rate();
    put();
  }

  private Queue.@Nullable Rate rate() {
    return random.nextInt(3) > 0
        ? null
        : new Queue.Rate(1, Duration.ofHours(1).plusSeconds(serial++), 2 + random.nextInt(3));
  }

  private void put() {
    Map<String, KeyOverrides.Limits> overrides = new HashMap<>();
    for (Customer each : customers) {
      if (each.ownConcurrency > 0 || each.ownRate != null) {
        overrides.put(each.key, new KeyOverrides.Limits(each.ownConcurrency, each.ownRate));
      }
    }
    Queue queue =
        Queue.unlimited("work")
            .copy(it -> {
              it.order = new Queue.Order(isFair, false);
              it.keyConcurrency = keyConcurrency;
              it.keyRate = keyRate;
              it.keyOverrides = new KeyOverrides(overrides);
            });
    simulation.apply(new QueueCommand.PutQueue(queue, false));
  }

  /// The job is then cancelled, so that the model needs no retries.
  private void reportRateLimit(Customer customer) {
    if (isFair && !customer.running.isEmpty()) {
      GrantedLease lease = customer.running.removeFirst();
      workers.report(
          lease, new LeaseReport.Fail("429", false, HOLD, null, null, false, true, false));
      simulation.ask(jobs -> jobs.cancel(lease.job(), null, Precondition.none()));
      customer.heldUntil = simulation.now().plus(HOLD);
    }
  }

  private void checkPoll(int step) {
    List<GrantedLease> leases = workers.poll(100);
    for (Customer customer : customers) {
      List<GrantedLease> own =
          leases.stream().filter(each -> each.job().value().startsWith(customer.key)).toList();
      assertEquals(
          customer.start(), own.stream().map(each -> each.job().value()).toList(), "step " + step);
      customer.running.addAll(own);
    }
  }
}
