package io.scheduleddb.scheduler.delegation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.scheduler.delegation.CallMessages.Ask;
import io.scheduleddb.scheduler.delegation.CallMessages.Report;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CallPoolTest {
  private static final Instant NOW = Instant.parse("2026-06-01T12:00:00Z");
  private static final Target.Http TARGET =
      new Target.Http(
          "http://receiver.test/", "POST", List.of(), null, Target.Body.RAW, Duration.ofSeconds(5));
  private static final CallSender.Delivery CALL =
      new CallSender.Delivery(
          new JobId("job"),
          false,
          TARGET,
          NOW,
          1,
          "msg_1",
          7,
          null,
          null,
          List.of(),
          List.of("n1", "n2"),
          false,
          null,
          null);

  private final List<String> recorded = new ArrayList<>();
  private final CallPool pool = new CallPool(new Leading(), SecretCipher.NONE, () -> NOW);

  /// A leader whose leadership is always confirmed for one more second.
  private static final class Leading implements CallExchange {
    @Override
    public long leader() {
      return NOBODY;
    }

    @Override
    public CompletableFuture<byte[]> ask(byte[] message, Duration timeout) {
      throw new AssertionError("a leader asks nobody");
    }

    @Override
    public List<String> others() {
      return List.of("n2");
    }

    @Override
    public long confirmedFor() {
      return 1_000_000_000;
    }

    @Override
    public long nanos() {
      return 0;
    }
  }

  private final class Caller implements CallSender.Caller {
    @Override
    public void ended(Attempt.Result result) {
      recorded.add("ended");
    }

    @Override
    public void lost(String node) {
      recorded.add("lost");
    }
  }

  private static Ask ask(long process, boolean immediate) {
    return ask("n2", process, immediate);
  }

  private static Ask ask(String node, long process, boolean immediate) {
    return new Ask(node, process, 8, immediate, 1, null, List.of());
  }

  /// Otherwise the node would poll again immediately, in a busy loop.
  @Test
  void aPollIsHeldWhileNoCallIsWaiting() {
    pool.lead(1);
    pool.respond(ask("n1", 1, true)).join();
    CompletableFuture<byte[]> held = pool.respond(ask("n3", 1, false));
    assertNotNull(pool.offer(CALL, new Caller(), 0));
    assertEquals(List.of(), pool.step());
    CompletableFuture<byte[]> next = pool.respond(ask("n3", 1, false));
    assertEquals(List.of(), pool.step());
    assertTrue(held.isDone());
    assertFalse(next.isDone());
  }

  @Test
  void aRestartedNodeGetsTheCallsOfItsPreviousProcess() {
    pool.lead(1);
    CompletableFuture<byte[]> before = pool.respond(ask(1, false));
    assertNotNull(pool.offer(CALL, new Caller(), 0));
    byte[] response = pool.respond(ask(2, true)).join();
    assertEquals(1, CallMessages.readResponse(response, SecretCipher.NONE).orders().size());
    assertTrue(before.isCompletedExceptionally());
    assertEquals(List.of(), recorded);
  }

  /// A process that has since exited may have sent the poll while the leader was stalled.
  @Test
  void aLatePollTakesNoCallFromTheNextProcess() {
    pool.lead(1);
    pool.respond(ask(2, true)).join();
    assertNotNull(pool.offer(CALL, new Caller(), 0));
    byte[] response = pool.respond(ask(2, true)).join();
    long number =
        CallMessages.readResponse(response, SecretCipher.NONE).orders().getFirst().number();
    pool.respond(ask(1, true)).join();
    assertEquals(List.of(), pool.step());
    assertEquals(List.of(), recorded, "it may still start its call");
    Attempt.Result result = new Attempt.Result(NOW, NOW, 200, null, null, null, null);
    Report report = new Report(number, result, true);
    pool.respond(new Ask("n2", 2, 8, true, 1, null, List.of(report))).join();
    assertEquals(List.of("ended"), recorded);
  }
}
