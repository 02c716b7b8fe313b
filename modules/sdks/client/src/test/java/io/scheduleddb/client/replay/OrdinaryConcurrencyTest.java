package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedExecution.Fault;
import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that limiters, background threads and added steps neither stall, fail nor warn. */
class OrdinaryConcurrencyTest {
  private static final long MAX_STALL_MS = 2500;

  private long maxStallMs = MAX_STALL_MS;
  private SimulatedExecution execution = new SimulatedExecution(0);

  private void assertRunsPromptly(int effects, Code handler) throws Exception {
    execution.run(job -> handler.run(job) + job.sleep("rest", HOUR) + job.sleep("rest", HOUR));
    assertEquals(List.of(), execution.errors, execution::toString);
    assertEquals(List.of(), execution.warnings, execution::toString);
    assertEquals(effects, Set.copyOf(execution.effects).size(), execution::toString);
    assertTrue(!execution.faults.isEmpty() || execution.effects.size() == effects);
    long stall = execution.threads.longestStallMs;
    assertTrue(stall <= maxStallMs, () -> "stalled for " + stall + " ms: " + execution);
  }

  static IntStream seeds() {
    // The further seeds are rare cases, such as waits that take all permits only in a replay.
    return IntStream.concat(
        ReadRacesTest.seeds(), IntStream.of(68, 95, 171, 262, 298, 310, 347, 388));
  }

  @Tag("extended")
  @ParameterizedTest
  @MethodSource("seeds")
  void generatedLimitersCanAdmitBranchesInAnyOrder(int seed) throws Exception {
    Random random = new Random(new SplittableRandom(seed).nextLong());
    execution = new SimulatedExecution(seed);
    int width = 1 + random.nextInt(3);
    int count = Math.max(2, width + random.nextInt(5));
    int readMs = List.of(1, 30, 300, 3000).get(random.nextInt(4));
    String calls = List.of("s", "ss", "w", "sw", "ws", "sws", "s sw").get(random.nextInt(7));
    boolean isPool = random.nextInt(3) == 0;
    boolean readsFirst = random.nextBoolean() && !isPool;
    boolean consumes = random.nextInt(4) == 0 && !isPool;
    execution.trace.add(
        List.of(width, count, readMs, calls, isPool, readsFirst, consumes).toString());
    if (seed % 3 == 0) {
      execution.faults.put(random.nextInt(40), Fault.KILL);
    }
    // A suspension waits longer where a slow read has made a call late.
    maxStallMs =
        readMs > (readsFirst ? PassTimer.GRACE_MS : 30)
            ? PassTimer.PERIOD_MS - 10_000
            : MAX_STALL_MS;
    Code read = job -> job.read(random.nextInt(readMs));
    String[] shapes = calls.split(" ", -1);
    int effects = count * (shapes[0].replace("w", "").length() + (consumes ? 1 : 0));
    assertRunsPromptly(
        effects,
        job -> {
          SimulatedLimiter limiter = new SimulatedLimiter(job.threads(), width);
          List<Code> items = new ArrayList<>();
          for (int i = 0; i < count; i++) {
            Code item =
                item("item " + i, shapes[i % shapes.length], seed % 2 * random.nextLong(HOUR));
            items.add(
                readsFirst
                    ? _ -> read.run(job) + limiter.run(() -> item.run(job))
                    : _ -> limiter.run(() -> read.run(job) + item.run(job)));
          }
          if (isPool) {
            Collections.shuffle(items, random);
          }
          List<Code> branches = isPool ? Collections.nCopies(width, poolThread(items)) : items;
          var tasks = job.fork(true, branches.toArray(Code[]::new));
          Map<String, SimulatedThreads.Fiber> unsaved = new TreeMap<>();
          tasks.forEach(each -> unsaved.put("item " + unsaved.size(), each));
          // After a kill, saving in the order of completion can look like a race.
          boolean savesInOrder = seed % 4 < 2 || !execution.faults.isEmpty();
          for (int i = 0; consumes && i < count; i++) {
            String done =
                savesInOrder
                    ? tasks.get(i).get()
                    : job.threads().anyOf(List.copyOf(unsaved.values()));
            unsaved.remove(done);
            job.step("save " + done);
          }
          job.threads().allOf(tasks);
          return "";
        });
  }

  /** Makes a step for each {@code s}, and a wait for each {@code w}. */
  private static Code item(String name, String calls, long extraMs) {
    return job -> {
      for (int i = 0; i < calls.length(); i++) {
        String call = name + "." + i;
        var _ = calls.charAt(i) == 's' ? job.step(call) : job.sleep(call, HOUR + extraMs);
      }
      return name;
    };
  }

  /** Takes the next task even if one has thrown the suspension, as a pool does. */
  private static Code poolThread(List<Code> queue) {
    return job -> {
      try {
        return queue.isEmpty() ? "" : queue.removeLast().run(job);
      } finally {
        if (!queue.isEmpty()) {
          poolThread(queue).run(job);
        }
      }
    };
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aBranchCanAwaitAnother(boolean isPooled) throws Exception {
    assertRunsPromptly(
        3,
        job -> {
          var token =
              job.fork(isPooled, _ -> job.sleep("wait", HOUR) + job.step("token")).getFirst();
          return job.fork(isPooled, _ -> job.step("a") + token.get() + job.step("b"))
              .getFirst()
              .get();
        });
    assertTrue(execution.leasedMs < maxStallMs + MAX_STALL_MS, execution::toString);
  }

  @Test
  void anEndlessThreadDoesNotDelayTheHandlersWait() throws Exception {
    execution.run(job -> {
      var heartbeat = job.fork(false, _ -> job.step("register") + job.read(HOUR)).getFirst();
      try {
        return job.sleep("rest", HOUR) + job.step("end");
      } finally {
        heartbeat.interrupt();
      }
    });
    assertEquals(List.of("register", "end"), execution.effects);
    assertTrue(execution.leasedMs < MAX_STALL_MS, execution::toString);
  }

  /** Runs the step of a place if a deployment after the first pass has added it. */
  private String added(SimulatedJob job, String places, String place) throws Exception {
    return execution.effects.contains("old") && places.contains(place) ? job.step(place) : "";
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "before",
        "start",
        "middle",
        "end",
        "branch",
        "after",
        "end after",
        "before start middle end branch after"
      })
  void aStepCanBeAddedAnywhereAroundAJoin(String places) throws Exception {
    for (int seed = 0; seed < 6; seed++) {
      execution = new SimulatedExecution(seed);
      int width = 1 + seed % 3;
      assertRunsPromptly(
          3 + places.split(" ", -1).length,
          job -> {
            SimulatedLimiter limiter = new SimulatedLimiter(job.threads(), width);
            Code first =
                _ ->
                    added(job, places, "start")
                        + job.step("a")
                        + added(job, places, "middle")
                        + job.sleep("a2", HOUR)
                        + added(job, places, "end");
            added(job, places, "before");
            job.threads()
                .allOf(
                    job.fork(
                        true,
                        _ -> limiter.run(() -> first.run(job)),
                        _ -> limiter.run(() -> job.step("b") + job.sleep("b2", HOUR)),
                        _ -> added(job, places, "branch")));
            return added(job, places, "after") + job.step("old");
          });
    }
  }
}
