package io.scheduleddb.client;

import static io.scheduleddb.client.ScriptedNode.HANGS;
import static io.scheduleddb.client.ScriptedNode.response;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests several nodes behind one address, of which one is frozen, slow or without a leader. */
@Tag("extended")
@Timeout(60)
class OneAddressTest {
  private static final String JOB = response(201, "{\"id\":\"a\"}");
  private static final NewJob ANY = NewJob.in(Duration.ofHours(1));

  private static ScheduledDbClient client(long limitMs, String... nodes) {
    return ScheduledDbClient.builder(nodes).timeLimit(Duration.ofMillis(limitMs)).build();
  }

  /** Returns a node that computes each response from the number of its request. */
  private static ScriptedNode counting(IntFunction<String> responder) throws IOException {
    AtomicInteger count = new AtomicInteger();
    return new ScriptedNode(_ -> responder.apply(count.incrementAndGet()));
  }

  private static String after(long delayMs, String response) {
    assertDoesNotThrow(() -> Thread.sleep(delayMs));
    return response;
  }

  @Test
  void repeatsACreateOnlyOnAConnectionWhoseNodeHasRespondedAndKeepsThat() throws IOException {
    try (ScriptedNode frozen = ScriptedNode.frozen();
        ScriptedNode well = new ScriptedNode(JOB);
        ScriptedBalancer address = new ScriptedBalancer(frozen, frozen, frozen, well, frozen)) {
      Jobs jobs = client(4500, address.url()).jobs();
      jobs.create(ANY);
      assertEquals(frozen.onlyRequest(), well.onlyRequest());
      jobs.create(ANY);
      assertEquals(List.of(1, 2), List.of(frozen.requests().size(), well.requests().size()));
    }
  }

  @Test
  void passesASilentNodeTwiceBehindAProxyThatChoosesANodePerRequest() throws IOException {
    try (ScriptedNode proxy = new ScriptedNode(HANGS, HANGS, JOB)) {
      assertEquals("a", client(3000, proxy.url()).jobs().create(ANY).id());
    }
  }

  @Test
  void letsASlowRequestUseMostOfItsTimeLimit() throws IOException {
    try (ScriptedNode slow = counting(_ -> after(1700, JOB))) {
      assertEquals("a", client(2400, slow.url(), slow.url()).jobs().create(ANY).id());
    }
  }

  @Test
  void leavesANodeWithoutALeaderAtOnceAlthoughItKeepsItsConnectionsOpen() throws IOException {
    try (ScriptedNode ill = new ScriptedNode(response(503, "{}", "Retry-After: 1"));
        ScriptedNode well = new ScriptedNode(JOB);
        ScriptedBalancer address = new ScriptedBalancer(ill, ill, ill, ill, ill, well)) {
      client(4000, address.url()).jobs().create(ANY);
      assertEquals(List.of(5, 1), List.of(ill.requests().size(), well.requests().size()));
    }
  }

  @Test
  void sendsARequestThatCannotBeRepeatedOnce() throws IOException {
    try (ScriptedNode frozen = ScriptedNode.frozen();
        ScriptedNode well = new ScriptedNode(JOB);
        ScriptedBalancer address = new ScriptedBalancer(frozen, well)) {
      ScheduledDbClient client = client(600, address.url());
      assertThrows(NoAnswerException.class, () -> client.send(ApiRequest.post("/jobs")));
      assertEquals(List.of(), well.requests());
    }
  }

  @Test
  void acceptsADelayedChangeAlthoughItsRepeatIsRejectedFirst() throws IOException {
    CountDownLatch repeated = new CountDownLatch(1);
    try (ScriptedNode node =
        counting(count -> {
          if (count == 1) {
            assertDoesNotThrow(() -> repeated.await());
            return after(30, JOB);
          }
          repeated.countDown();
          return response(412, "{\"detail\":\"changed\"}");
        })) {
      assertEquals("a", client(4500, node.url()).jobs().pause("a").id());
    }
  }

  @Test
  void countsADeleteByASilentAttempt() throws IOException {
    try (ScriptedNode node = new ScriptedNode(HANGS, response(404, "{\"detail\":\"no job\"}"))) {
      assertTrue(client(2000, node.url()).jobs().delete("a"));
    }
  }

  @Test
  void repeatsASilentPollOnAConnectionWhoseNodeHasResponded() throws Exception {
    BlockingQueue<String> polls = new LinkedBlockingQueue<>();
    try (ScriptedNode frozen = ScriptedNode.frozen();
        ScriptedNode well =
            new ScriptedNode(request -> {
              polls.add(request.body());
              return after(10, response(200, "{\"leases\":[]}"));
            });
        ScriptedBalancer address = new ScriptedBalancer(frozen, frozen, frozen, well);
        Worker _ = client(3000, address.url()).worker("q").handle("h", _ -> {}).start()) {
      assertEquals(polls.poll(30, TimeUnit.SECONDS), frozen.onlyRequest().body());
      assertTrue(polls.take().contains("\"wait\":\"PT4S\""));
    }
  }
}
