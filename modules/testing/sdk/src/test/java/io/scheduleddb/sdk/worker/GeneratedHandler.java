package io.scheduleddb.sdk.worker;

import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// A handler that a seed builds from steps, waits and combinators, with the effects that the same
/// code would have as a plain program. Every value reaches a later effect, so that a pass that
/// takes another path shows.
final class GeneratedHandler {
  static final Task<String, String> ECHO = Task.of("echo", String.class, String.class);
  static final Duration UNIT = Duration.ofHours(1);
  private static final Duration NEVER = Duration.ofDays(300);

  final List<String> expectedEffects = new ArrayList<>();
  final List<String> earlyEvents = new ArrayList<>();
  private final Random random;
  private final Node root;
  private int names;

  /// One pass of the handler.
  record Run(JobContext job, Consumer<String> effects) {
    String step(String name, String effect) throws Exception {
      return job.step(
          name,
          String.class,
          () -> {
            effects.accept(effect);
            return effect;
          });
    }
  }

  private interface Code {
    String run(Run run) throws Exception;
  }

  private record Node(String value, Code code) {}

  /// Has no constructor from which a later pass could simply create it.
  private static final class Declined extends Exception {
    private static final long serialVersionUID = 1L;
    final int status;

    Declined(int status, List<String> reasons) {
      super(reasons.getFirst());
      this.status = status;
    }
  }

  GeneratedHandler(long seed) {
    random = new Random(seed);
    root = sequence(2, 3);
  }

  void handle(Run run) throws Exception {
    root.code.run(run);
  }

  private Node sequence(int depth, int length) {
    List<Node> parts = new ArrayList<>();
    String name = "n" + names++;
    for (int i = 0; i < length; i++) {
      Node part = any(depth);
      parts.add(part);
      expectedEffects.add(name + " saw " + part.value);
    }
    return new Node(
        name,
        run -> {
          for (Node part : parts) {
            String effect = name + " saw " + part.code.run(run);
            run.step(effect, effect);
          }
          return name;
        });
  }

  private Node any(int depth) {
    String name = "n" + names++;
    return switch (random.nextInt(depth == 0 ? 7 : 9)) {
      case 0 -> sleep(name, UNIT.multipliedBy(random.nextInt(3)));
      case 1 -> event(name);
      case 2 -> new Node(name, run -> run.job.call(name, ECHO, name));
      case 3 -> loop(name);
      case 4 -> raceOfSteps(name);
      case 5 -> raceWithASleep(name);
      case 6 -> caught(name);
      default -> all(List.of(sequence(depth - 1, 2), sequence(depth - 1, 1)));
    };
  }

  private static Node sleep(String name, Duration duration) {
    return new Node(
        name,
        run -> {
          run.job.sleep(name, duration);
          return name;
        });
  }

  private Node event(String name) {
    boolean isSent = random.nextBoolean();
    if (isSent) {
      earlyEvents.add(name);
    }
    return new Node(
        isSent ? name : name + " timed out",
        run -> {
          var event = run.job.waitForEvent(name, String.class, UNIT);
          return event.isTimedOut() ? name + " timed out" : event.value();
        });
  }

  /// Uses one name for all rounds, of which some fail and some sleep.
  private Node loop(String name) {
    int failing = random.nextInt(8);
    int sleeping = random.nextInt(3);
    for (int round = 0; round < 3; round++) {
      if ((failing >> round & 1) == 0) {
        expectedEffects.add(name + " round " + round);
      }
    }
    return new Node(
        name + " failed " + failing,
        run -> {
          int failed = 0;
          for (int round = 0; round < 3; round++) {
            try {
              if ((failing >> round & 1) == 0) {
                run.step(name, name + " round " + round);
              } else {
                decline(run, name, 1 << round);
              }
            } catch (Declined e) {
              failed |= e.status;
              run.job.step(name + " handled", () -> {});
            }
            if (round >= sleeping) {
              run.job.sleep(name + " pause", Duration.ZERO);
            }
          }
          return name + " failed " + failed;
        });
  }

  private static void decline(Run run, String name, int status) throws Exception {
    run.job.step(
        name,
        () -> {
          throw new Declined(status, List.of("no funds"));
        });
  }

  private static Node caught(String name) {
    return new Node(
        name + " 402",
        run -> {
          try {
            decline(run, name, 402);
            return name;
          } catch (Declined e) {
            return name + " " + e.status;
          }
        });
  }

  /// The loser is called first, and finishes only after the race is decided.
  private static Node raceOfSteps(String name) {
    return new Node(
        name + " fast",
        run -> {
          CountDownLatch decided = new CountDownLatch(1);
          Callable<String> slow =
              () -> {
                decided.await();
                return name + " slow";
              };
          CompletableFuture<String> first = new CompletableFuture<>();
          try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            threads.execute(() -> offer(first, run, name + " slow", slow));
            threads.execute(() -> offer(first, run, name + " fast", () -> name + " fast"));
            try {
              return first.get();
            } finally {
              decided.countDown();
            }
          }
        });
  }

  private static void offer(
      CompletableFuture<String> first, Run run, String name, Callable<String> work) {
    try {
      first.complete(run.job.step(name, String.class, work));
    } catch (Throwable e) {
      first.completeExceptionally(e);
    }
  }

  private Node raceWithASleep(String name) {
    Node limit = sleep(name + " limit", NEVER);
    Node winner =
        switch (random.nextInt(3)) {
          case 0 -> sleep(name, UNIT);
          case 1 -> event(name);
          default -> new Node(name, run -> run.job.step(name, String.class, () -> name));
        };
    return new Node(
        winner.value,
        run -> {
          try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            return threads.invokeAny(tasks(List.of(limit, winner), run));
          }
        });
  }

  private static Node all(List<Node> branches) {
    return new Node(
        branches.stream().map(Node::value).toList().toString(),
        run -> {
          List<String> values = new ArrayList<>();
          try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            for (Future<String> each : threads.invokeAll(tasks(branches, run))) {
              values.add(each.get());
            }
          }
          return values.toString();
        });
  }

  private static List<Callable<String>> tasks(List<Node> nodes, Run run) {
    return nodes.stream().<Callable<String>>map(node -> () -> node.code.run(run)).toList();
  }
}
