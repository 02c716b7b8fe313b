package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.ModelExecution.Action;
import io.scheduleddb.client.replay.ModelExecution.Job;
import io.scheduleddb.client.replay.ModelHost.StepFailed;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A generated handler, with the effects that one uninterrupted run would have. */
final class RandomHandler implements ModelExecution.Handler {
  private static final Duration NEVER = Duration.ofDays(300);

  /** The idempotency keys of each effect. A service applies it once per key. */
  final Map<String, Set<String>> keys = new ConcurrentHashMap<>();

  final Set<String> expectedEffects = new TreeSet<>();
  final boolean isExpectedToFail;

  /** The names of the plain steps that a deployment can change. */
  final List<String> changeable = new ArrayList<>();

  /** Replaces the names of steps. The first of several has the effect. */
  final Map<String, List<String>> deployed = new ConcurrentHashMap<>();

  private final Random random;
  private final ModelServer server;
  private final boolean hasLimiters;
  private final Part body;
  private int count;

  /** Code, with its effects and whether it then throws a step's failure. */
  private record Part(ModelExecution.Handler code, List<String> effects, boolean fails) {
    Part then(Part next) {
      ModelExecution.Handler both =
          job -> {
            code.handle(job);
            next.code.handle(job);
          };
      return fails ? this : new Part(both, with(next), next.fails);
    }

    List<String> with(Part other) {
      return Stream.concat(effects.stream(), other.effects.stream()).toList();
    }
  }

  RandomHandler(Random random, ModelServer server, boolean hasLimiters) {
    this.random = random;
    this.server = server;
    this.hasLimiters = hasLimiters;
    body = sequence(2).then(sequence(2)).then(shrinkingList());
    expectedEffects.addAll(body.effects);
    isExpectedToFail = body.fails;
  }

  @Override
  public void handle(Job job) throws Exception {
    body.code.handle(job);
  }

  private Part sequence(int depth) {
    Part part = part(depth);
    return random.nextBoolean() ? part.then(sequence(depth)) : part;
  }

  private Part part(int depth) {
    String name = "s" + count++;
    return switch (random.nextInt(depth == 0 ? 10 : 15)) {
      case 0, 1, 2 -> step(name);
      case 3 -> tries(name);
      case 4, 5 -> {
        Duration delay = Duration.ofMinutes(random.nextInt(90));
        yield new Part(job -> job.sleep(name, delay), List.of(), false);
      }
      case 6 -> new Part(_ -> LockSupport.parkNanos(300_000), List.of(), false);
      case 7 -> eventLoop(name);
      case 8 -> nested(name);
      case 9 ->
          random.nextBoolean()
              ? step(name)
              : new Part(job -> job.step(name, ModelFixture.DECLINE), List.of(), true);
      case 10 -> tryCatch(sequence(depth - 1), sequence(depth - 1));
      case 11 -> tryFinally(sequence(depth - 1), sequence(depth - 1));
      default ->
          all(Stream.generate(() -> sequence(depth - 1)).limit(random.nextInt(2, 4)).toList());
    };
  }

  private void apply(Job job, String step, String effect, AtomicInteger failures)
      throws IOException {
    if (failures.getAndDecrement() > 0) {
      throw new IOException("503");
    }
    keys.computeIfAbsent(effect, _ -> ConcurrentHashMap.newKeySet()).add(job.pass.key(step));
  }

  private AtomicInteger failures() {
    return new AtomicInteger(random.nextInt(-3, 3));
  }

  private Part step(String name) {
    AtomicInteger failures = failures();
    changeable.add(name);
    return new Part(
        job -> {
          List<String> names = deployed.getOrDefault(name, List.of(name));
          for (String each : names.reversed()) {
            job.step(
                each,
                () -> apply(job, each, each.equals(names.getFirst()) ? name : each, failures));
          }
        },
        List.of(name),
        false);
  }

  private Part tries(String name) {
    boolean fails = random.nextInt(4) == 0;
    AtomicInteger failures = fails ? new AtomicInteger(Integer.MAX_VALUE) : failures();
    return new Part(
        job -> job.tryStep(name, 3, () -> apply(job, name, name, failures)),
        fails ? List.of() : List.of(name),
        fails);
  }

  private Part nested(String name) {
    String inner = name + " inner";
    AtomicInteger innerFailures = failures();
    AtomicInteger failures = failures();
    return new Part(
        job ->
            job.step(
                name,
                () -> {
                  job.step(inner, () -> apply(job, inner, inner, innerFailures));
                  apply(job, name, name, failures);
                }),
        List.of(name, inner),
        false);
  }

  private Part eventLoop(String name) {
    String event = name + " paid";
    List<Boolean> usesAny =
        List.of(random.nextBoolean(), random.nextBoolean(), random.nextBoolean());
    List<String> effects = new ArrayList<>();
    for (int round = 0, minutes = 0; round < usesAny.size(); round++) {
      minutes += random.nextInt(60);
      server.send(Duration.ofMinutes(minutes), event, "payment " + round);
      effects.add(name + " round " + round + " payment " + round);
    }
    AtomicInteger failures = failures();
    return new Part(
        job -> {
          for (int round = 0; round < usesAny.size(); round++) {
            Object value =
                usesAny.get(round)
                    ? job.any(name, NEVER, event, name + " voided")
                    : job.event(event, NEVER);
            String effect = name + " round " + round + " " + value;
            job.step(name, () -> apply(job, name, effect, failures));
          }
        },
        effects,
        false);
  }

  private Part shrinkingList() {
    Map<String, AtomicInteger> rows = new TreeMap<>();
    List.of("row 1", "row 2", "row 3").forEach(row -> rows.put(row, failures()));
    return new Part(
        job -> {
          for (String row : rows.keySet()) {
            if (!keys.containsKey(row)) {
              job.step(row, () -> apply(job, row, row, rows.get(row)));
            }
          }
        },
        List.copyOf(rows.keySet()),
        false);
  }

  private static Part tryCatch(Part tried, Part fallback) {
    return new Part(
        job -> {
          try {
            tried.code.handle(job);
          } catch (StepFailed e) {
            fallback.code.handle(job);
          }
        },
        tried.fails ? tried.with(fallback) : tried.effects,
        tried.fails && fallback.fails);
  }

  private static Part tryFinally(Part tried, Part cleanup) {
    return new Part(
        job -> {
          try {
            tried.code.handle(job);
          } finally {
            cleanup.code.handle(job);
          }
        },
        tried.with(cleanup),
        tried.fails || cleanup.fails);
  }

  private Part all(List<Part> branches) {
    int concurrency = random.nextInt(1, 5);
    int permits = hasLimiters ? random.nextInt(1, 4) : branches.size();
    return new Part(
        job -> {
          Semaphore limiter = new Semaphore(permits);
          job.all(concurrency, branches.stream().map(each -> limited(job, each, limiter)).toList());
        },
        branches.stream().flatMap(each -> each.effects.stream()).toList(),
        branches.stream().anyMatch(Part::fails));
  }

  private static Action limited(Job job, Part part, Semaphore limiter) {
    return () -> {
      limiter.acquire();
      try {
        part.code.handle(job);
      } finally {
        limiter.release();
      }
    };
  }
}
