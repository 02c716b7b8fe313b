package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The webhooks of customers share a queue. The receiver of `bolt` is healthy, and the others
/// aren't. A job named `acme-7` has the key `acme`.
class CustomerIsolationTest {
  private static final Response OK = new Response(200, Duration.ofMillis(50));
  private static final Response LIMITED = limited(429);
  private static final Queue.Rate FAST = new Queue.Rate(100, Duration.ofSeconds(1));
  private static final KeyOverrides FAST_ACME =
      new KeyOverrides(Map.of("acme", new KeyOverrides.Limits(0, FAST)));

  @TempDir Path directory;
  private Simulation simulation;
  private LeaseFixture clock;

  @BeforeEach
  void start() {
    simulation = new Simulation(directory, 1);
    clock = new LeaseFixture(simulation);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private static Response limited(int status) {
    return new Response(status, Duration.ofMillis(50), Duration.ofMinutes(10));
  }

  private void respond(Response others) {
    simulation.receiver = call -> call.job().value().startsWith("bolt") ? OK : others;
  }

  private static Queue fair(Consumer<Queue.Changes> change) {
    return Queue.unlimited("hooks")
        .copy(it -> {
          it.order = new Queue.Order(true, false);
          it.keyConcurrency = 0;
          change.accept(it);
        });
  }

  private void put(Queue queue) {
    simulation.askServices(it -> it.queues().put(queue, null));
  }

  private void create(String customer, int count) {
    String key = customer.replace("-late", "");
    create(customer, count, new JobValues().set(JobSchema.CONCURRENCY_KEY, key));
  }

  private void create(String customer, int count, JobValues fields) {
    fields.set(JobSchema.QUEUE, "hooks").set(JobSchema.WEBHOOK_URL, "http://" + customer + ".test");
    for (int i = 0; i < count; i++) {
      clock.request(customer + "-" + i, fields);
    }
    clock.advance(2);
  }

  private long calls(String customer) {
    return simulation.deliveries().stream()
        .filter(call -> call.job().value().startsWith(customer))
        .count();
  }

  @ParameterizedTest
  @ValueSource(ints = {429, 503})
  void aRetryAfterHoldsOnlyItsKeyInAFairQueue(int status) {
    put(fair(it -> it.keyConcurrency = 2));
    respond(limited(status));
    create("acme", 20);
    create("bolt", 60);
    assertEquals(60, calls("bolt"));
    clock.advance(590);
    assertEquals(2, calls("acme"));

    respond(OK);
    clock.advance(600);
    assertEquals(2 + 20, calls("acme"));
  }

  @Test
  void aRetryAfterHoldsAllOfAnotherQueueUnlessItsKeyHasARate() {
    put(Queue.unlimited("hooks").copy(it -> it.keyOverrides = FAST_ACME));
    respond(LIMITED);
    create("acme", 3);
    create("bolt", 3);
    assertEquals(3, calls("bolt"));

    create("core", 3);
    create("bolt-late", 3);
    assertEquals(3, calls("bolt"));
  }

  @Test
  void aHoldOutlastsTheRateOfItsKey() {
    assertEquals(0, callsAfterRemovingTheRateOfAHeldKey());
  }

  @Test
  void aHoldEndsWithItsRateDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    assertEquals(1, callsAfterRemovingTheRateOfAHeldKey());
  }

  private long callsAfterRemovingTheRateOfAHeldKey() {
    put(fair(it -> it.keyRate = FAST));
    respond(LIMITED);
    create("acme", 1);
    put(fair(_ -> {}));
    clock.advance(1);
    create("acme-late", 1);
    return calls("acme-late");
  }

  @Test
  void receiversThatHangLeaveRoomForOtherKeys() {
    assertEquals(60, healthyCallsBesideReceiversThatHang());

    respond(OK);
    clock.advance(120);
    for (int i = 0; i < 300; i++) {
      assertTrue(simulation.outcomes("acme-" + i).contains(Outcome.COMPLETED), "acme-" + i);
    }
  }

  @Test
  void aReceiverThatHangsFillsItsQueueDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    assertEquals(0, healthyCallsBesideReceiversThatHang());
  }

  private long healthyCallsBesideReceiversThatHang() {
    put(fair(_ -> {}));
    respond(new Response(0, Duration.ofSeconds(30)));
    create("acme", 300);
    create("core", 100);
    create("bolt", 60);
    return calls("bolt");
  }

  @Test
  void acceptedCallbacksLeaveRoomForMoreCalls() {
    assertEquals(300, acceptedCallbacks());
  }

  @Test
  void acceptedCallbacksFillTheirQueueDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    assertEquals(256, acceptedCallbacks());
  }

  private long acceptedCallbacks() {
    put(fair(_ -> {}));
    respond(new Response(202, Duration.ofSeconds(1)));
    create("acme", 300, new JobValues().set(JobSchema.COMPLETION, Target.Completion.CALLBACK));
    clock.advance(5);
    return calls("acme");
  }

  @Test
  void anOverrideAloneIsRefusedDuringARollingUpgrade() {
    simulation.format = LogFormat.VERSION_1_5;
    KeyOverrides limited = new KeyOverrides(Map.of("acme", new KeyOverrides.Limits(2, null)));
    for (KeyOverrides overrides : List.of(FAST_ACME, limited)) {
      Queue alone = fair(it -> it.keyOverrides = overrides);
      ProblemException refusal = assertThrows(ProblemException.class, () -> put(alone));
      assertEquals(Problem.Kind.NOT_UPGRADED, refusal.problem().kind());
      put(
          alone.copy(it -> {
            it.keyConcurrency = 1;
            it.keyRate = FAST;
          }));
    }
  }
}
