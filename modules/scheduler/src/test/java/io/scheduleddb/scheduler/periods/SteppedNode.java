package io.scheduleddb.scheduler.periods;

import io.scheduleddb.api.delivery.CallSender.Delivery;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.api.telemetry.Telemetry;
import io.scheduleddb.scheduler.TestSchedulers;
import io.scheduleddb.scheduler.testclock.SteppedScheduler;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;

/// The real scheduler with default settings and an in-memory store, on the caller's thread. Its
/// clock jumps to the next work, so that idle months cost nothing.
final class SteppedNode {
  private final SimulatedCallSender calls;
  private final SteppedScheduler scheduler;
  private boolean awaitsReply;

  /// @param receiver sees every call, all of which succeed
  SteppedNode(Instant start, Consumer<Delivery> receiver) {
    SimulatedCallSender.Receiver accepting =
        call -> {
          receiver.accept(call);
          return new SimulatedCallSender.Response(200, Duration.ZERO);
        };
    calls =
        new SimulatedCallSender(
            new SimulatedCallSender.World(this::now, this::now, () -> Duration.ZERO, accepting));
    SchedulerFactory.Limits limits =
        new SchedulerFactory.Limits("n1", Duration.ofSeconds(10), 1024, 128, 50_000, 500);
    scheduler =
        new SteppedScheduler(
            new SteppedScheduler.Parts(
                TestSchedulers.options(limits),
                new MemoryJobStore(new MemoryJobStore.Files()),
                Telemetry.Deliveries.NONE,
                calls,
                SecretCipher.NONE,
                new Peer("n1~a", "n1:7000", "n1:8080"),
                null),
            start,
            this::wake);
    work();
  }

  Instant now() {
    return scheduler.instant();
  }

  /// Makes a request, and does the work that follows from it.
  <T> T ask(Function<Services, T> request) {
    awaitsReply = true;
    try {
      return request.apply(scheduler.services());
    } finally {
      awaitsReply = false;
      work();
    }
  }

  /// Like [#ask], for a request whose response doesn't matter.
  void tell(Consumer<Services> request) {
    ask(services -> {
      request.accept(services);
      return services;
    });
  }

  void callsTake(String url, Duration duration) {
    scheduler.callsTake(url, duration);
  }

  /// @param isOutage whether the node does nothing on the way
  void advanceTo(Instant time, boolean isOutage) {
    CompletableFuture<TestClock.Moved> move =
        scheduler.move(new TestClock.Move(time, null, isOutage, 100_000));
    work();
    if (move.getNow(null) == null) {
      throw new AssertionError("the clock is stuck at " + now());
    }
  }

  /// A request blocks until its command is applied, so this thread has to apply it first.
  private void wake() {
    if (awaitsReply) {
      awaitsReply = false;
      work();
      awaitsReply = true;
    }
  }

  private void work() {
    do {
      scheduler.work();
    } while (calls.work());
  }
}
