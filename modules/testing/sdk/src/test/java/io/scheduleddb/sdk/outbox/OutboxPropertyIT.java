package io.scheduleddb.sdk.outbox;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ReceivedCall;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.sdk.outbox.GeneratedOperations.Kind;
import io.scheduleddb.sdk.outbox.GeneratedOperations.Step;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Gives the same operations to the API and to an outbox with two senders, in two namespaces whose
/// queue is paused. Two of three seeds give the outbox's namespace a quota until the end. Once the
/// table is empty, the same jobs must run, in the same order per key.
///
/// Use `-Doutbox.seed` and `-Doutbox.count` to try other seeds.
@Timeout(3600)
class OutboxPropertyIT extends OutboxTestBase {
  private static final long FIRST_SEED = Long.getLong("outbox.seed", 0);
  private static final int COUNT = Integer.getInteger("outbox.count", 9);
  private static final int STEPS = 30;

  private final AtomicInteger refusals = new AtomicInteger();

  @ParameterizedTest
  @EnumSource
  void theSameJobsRunInTheSameOrderAsThroughTheApi(TestDatabase kind) throws Exception {
    connect(kind);
    ScheduledDbClient direct = ScheduledDbClient.builder(NODE.url()).namespace("api").build();
    ScheduledDbClient relayed = ScheduledDbClient.builder(NODE.url()).namespace("outbox").build();
    long first = FIRST_SEED + (long) kind.ordinal() * COUNT;
    for (long seed = first; seed < first + COUNT; seed++) {
      NODE.reset();
      compare(seed, direct, relayed);
    }
    assertTrue(COUNT < 3 || refusals.get() > 0, "no sender has reached a quota");
  }

  private void compare(long seed, ScheduledDbClient direct, ScheduledDbClient relayed)
      throws SQLException {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    List<Step> steps = GeneratedOperations.of(random, STEPS);
    String context = "seed " + seed + ": " + steps;
    setQuota("api", Map.of());
    setQuota("outbox", Map.of());
    for (ScheduledDbClient client : List.of(direct, relayed)) {
      client.send(ApiRequest.put("/queues/q").field("paused", true));
    }
    setQuota("outbox", quota(seed, random));
    List<Outbox> senders = List.of(builder(relayed).build(), builder(relayed).build());
    List<CompletableFuture<Void>> passes = new ArrayList<>();
    for (Step step : steps) {
      if (step.pause().isPositive()) {
        NODE.advance(step.pause());
      }
      apply(step, direct);
      if (random.nextInt(5) == 0) {
        passes.add(send(senders.get(random.nextInt(2))));
      }
      if (random.nextInt(10) == 0) {
        passes.forEach(CompletableFuture::join);
      }
    }
    senders.forEach(sender -> passes.add(send(sender)));
    passes.forEach(CompletableFuture::join);
    send(senders.getFirst()).join();
    assertCancelled(steps, relayed, context);

    removeQuota("outbox");
    senders.stream().map(this::send).toList().forEach(CompletableFuture::join);
    assertEquals(List.of(), outbox.rejected(10), context);
    assertEquals(EMPTY, outbox.status(), context);
    assertEquals(run(direct, steps), run(relayed, steps), context);
  }

  private static Map<String, Integer> quota(long seed, Random random) {
    return switch (Math.floorMod(seed, 3)) {
      case 0 -> Map.of();
      case 1 -> Map.of("max_jobs", 1 + random.nextInt(8));
      default -> Map.of("max_bytes", 1024 + random.nextInt(5000));
    };
  }

  private void apply(Step step, ScheduledDbClient direct) throws SQLException {
    String url = NODE.receiver().url("/call");
    switch (step.kind()) {
      case ENQUEUE -> {
        direct.jobs().create(step.job(url));
        outbox.create(connection, step.job(url));
      }
      case REPLACE -> {
        direct.jobs().replace(step.id(), step.job(url));
        outbox.replace(connection, step.job(url));
      }
      case CANCEL -> {
        direct.jobs().cancel(step.id());
        outbox.cancel(connection, step.id());
      }
    }
    connection.commit();
  }

  /// Sends the committed rows on another thread, as far as the quota allows.
  private CompletableFuture<Void> send(Outbox sender) {
    return CompletableFuture.runAsync(
        () -> {
          try {
            sender.flush();
          } catch (ApiException e) {
            assertEquals(429, e.status(), e.getMessage());
            refusals.incrementAndGet();
          } catch (SQLException e) {
            throw new IllegalStateException(e);
          }
        },
        Thread::startVirtualThread);
  }

  /// Asserts that the final cancellations have arrived, even while the quota refuses other rows.
  private static void assertCancelled(List<Step> steps, ScheduledDbClient client, String context) {
    Set<String> seen = new HashSet<>();
    for (Step step : steps.reversed()) {
      if (seen.add(step.id()) && step.kind() == Kind.CANCEL) {
        client
            .jobs()
            .find(step.id())
            .ifPresent(
                job -> assertEquals(JobStatus.CANCELLED, job.status(), job.id() + ", " + context));
      }
    }
  }

  /// Starts a namespace's jobs, and returns the calls of each key.
  private static Map<String, List<String>> run(ScheduledDbClient client, List<Step> steps) {
    NODE.advance(Duration.ofSeconds(6));
    int before = NODE.receiver().calls().size();
    client.send(ApiRequest.post("/queues/q/resume"));
    NODE.advance(Duration.ofMinutes(1));
    Map<String, List<String>> byKey = new TreeMap<>();
    for (ReceivedCall call : NODE.receiver().calls().stream().skip(before).toList()) {
      String version = String.valueOf(call.payload()).strip();
      byKey
          .computeIfAbsent(
              steps.get(Integer.parseInt(version.substring(1))).key(), _ -> new ArrayList<>())
          .add(call.jobId() + " " + version + " " + call.scheduledAt());
    }
    return byKey;
  }
}
