package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;

import io.scheduleddb.client.replay.SimulatedJob.Code;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/**
 * A handler that a seed builds from steps, waits and combinators, with reads of up to 10 seconds
 * around every call. Each value reaches the name of a later step, so that another path shows.
 */
final class RandomHandler {
  /** Begins the names of the steps that only one version of the code has. */
  static final String OPTIONAL = "optional ";

  final Set<String> earlyEvents = new TreeSet<>();
  final Map<String, Long> eventDelays = new HashMap<>();
  final Code code;
  boolean removesSteps;
  BooleanSupplier isDeployed = () -> false;

  private final Random random;
  private final boolean hasVersions;
  private final boolean hasOutages;
  private final boolean isPooled;
  private int names;

  RandomHandler(Random random, boolean hasVersions, boolean hasOutages) {
    this.random = random;
    isPooled = random.nextBoolean();
    this.hasVersions = hasVersions;
    this.hasOutages = hasOutages;
    Code body = sequence(2, 1 + random.nextInt(3));
    Code start = random.nextInt(4) == 0 ? limited() : _ -> "";
    Code whole = then(then(start, body), job -> job.sleep("follow-up", 200 * HOUR));
    code = random.nextInt(4) == 0 ? withIdleThread(whole) : whole;
  }

  /** Returns branches that read, and then hold a permit during a step and a sleep. */
  private Code limited() {
    int width = 1 + random.nextInt(2);
    Code read = read();
    return job -> {
      SimulatedLimiter limiter = new SimulatedLimiter(job.threads(), width);
      Code[] branches = new Code[3];
      Arrays.setAll(
          branches,
          i ->
              then(
                  read,
                  _ -> limiter.run(() -> job.step("item " + i) + job.sleep("pause " + i, HOUR))));
      job.threads().allOf(job.fork(isPooled, branches));
      return "";
    };
  }

  /** Adds a thread that runs a step, and then blocks as the consumer of a queue does. */
  private Code withIdleThread(Code body) {
    return job -> {
      CompletableFuture<String> stop = new CompletableFuture<>();
      job.fork(isPooled, _ -> job.step("subscribe") + job.threads().get(stop));
      try {
        return body.run(job);
      } finally {
        stop.complete("");
      }
    };
  }

  private static Code then(Code first, Code second) {
    return job -> {
      first.run(job);
      return second.run(job);
    };
  }

  /** Returns work outside steps, which takes another time in each pass. */
  private Code read() {
    int limit = List.of(0, 0, 30, 1000, 10_000).get(random.nextInt(5));
    return job -> {
      job.threads().sleep(random.nextInt(3) == 0 ? 0 : random.nextInt(limit + 1));
      return "";
    };
  }

  /** Returns a read, and sometimes a step that the deployment adds or removes. */
  private Code gap() {
    if (!hasVersions || random.nextInt(8) > 0) {
      return read();
    }
    boolean isAdded = random.nextBoolean();
    removesSteps |= !isAdded;
    Code step = step(OPTIONAL + names++);
    return then(read(), job -> isAdded == isDeployed.getAsBoolean() ? step.run(job) : "");
  }

  private static Code around(Code before, Code call, Code after) {
    return job -> {
      String value = then(before, call).run(job);
      after.run(job);
      return value;
    };
  }

  private Code step(String name) {
    Code work = read();
    return job ->
        job.step(
            name,
            () -> {
              job.effect(name);
              work.run(job);
              return name;
            });
  }

  private Code sequence(int depth, int length) {
    String name = "n" + names++;
    Code part = around(gap(), any(depth), gap());
    Code noted = around(read(), job -> job.step(name + " saw " + part.run(job)), read());
    return then(noted, length == 1 ? _ -> name : sequence(depth, length - 1));
  }

  private Code any(int depth) {
    String name = "n" + names++;
    return switch (random.nextInt(depth == 0 ? 8 : 11)) {
      case 0 -> step(name);
      case 1 -> shortWait(name);
      case 2 -> caught(name);
      case 3 -> job -> job.step(name, () -> job.step(name + " inner"));
      case 4 -> reminders(name);
      case 5, 6, 7 -> race(name);
      default -> all(sequence(depth - 1, 1 + random.nextInt(2)), sequence(depth - 1, 1));
    };
  }

  private Code shortWait(String name) {
    int form = random.nextInt(4);
    long millis = HOUR + random.nextLong(HOUR);
    if (form == 0) {
      earlyEvents.add(name);
    } else if (form == 1) {
      eventDelays.put(name, millis / 2);
    }
    return job -> form == 2 ? job.sleep(name, millis) : job.event(name, millis);
  }

  private Code caught(String name) {
    Code read = read();
    return job -> {
      try {
        return job.failingStep(name);
      } catch (IOException e) {
        read.run(job);
        return job.step("undo " + e.getMessage());
      }
    };
  }

  private static Code reminders(String name) {
    return job -> {
      for (int round = 0; round < 2 && job.await("event", name, HOUR); round++) {
        job.step(name + " reminder");
      }
      return name;
    };
  }

  /** Hours separate the winner from the loser, so no read decides an uninterrupted run. */
  private Code race(String name) {
    boolean cancels = random.nextBoolean();

    // An outage would delay a step until after the deadline.
    Code tail = hasOutages ? read() : gap();
    Code winner =
        around(
            hasOutages ? read() : gap(),
            random.nextInt(4) == 0 ? step(name) : shortWait(name),
            tail);
    String late = name + " late";
    eventDelays.put(late, 5 * HOUR);
    Code limit =
        then(
            read(),
            random.nextBoolean()
                ? job -> job.event(late, 9 * HOUR)
                : job -> job.sleep(name + " limit", 5 * HOUR));
    Code loser = cancels ? then(limit, step(name + " escalate")) : limit;
    boolean isWinnerFirst = random.nextBoolean();
    return job -> {
      var tasks =
          isWinnerFirst ? job.fork(isPooled, winner, loser) : job.fork(isPooled, loser, winner);
      return cancels ? job.threads().invokeAny(tasks) : job.threads().anyOf(tasks);
    };
  }

  private Code all(Code first, Code second) {

    if (random.nextBoolean()) {
      return job -> job.threads().invokeAll(job.fork(isPooled, first, second));
    }
    return job -> {
      var forked = job.fork(isPooled, first).getFirst();
      return second.run(job) + forked.get();
    };
  }

  /** Returns the effects of one uninterrupted run, without the engine. */
  List<String> plainEffects() throws InterruptedException {
    PlainJob job = new PlainJob(this, new SimulatedThreads(random), new ArrayList<>());
    job.fork(false, code);
    job.threads.run();
    return job.effects;
  }

  private record PlainJob(RandomHandler handler, SimulatedThreads threads, List<String> effects)
      implements SimulatedJob {
    @Override
    public String step(String name, Callable<String> work) throws Exception {
      return work.call();
    }

    @Override
    public boolean await(String kind, String name, long millis) throws InterruptedException {
      long sentAfter =
          handler.earlyEvents.contains(name)
              ? 0
              : handler.eventDelays.getOrDefault(name, Long.MAX_VALUE);
      threads.sleep(Math.min(millis, sentAfter));
      return millis < sentAfter;
    }

    @Override
    public void effect(String text) {
      effects.add(text);
    }

    @Override
    public boolean readLastAttempt() {
      return false;
    }
  }
}
