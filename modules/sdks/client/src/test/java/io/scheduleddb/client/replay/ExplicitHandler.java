package io.scheduleddb.client.replay;

import static io.scheduleddb.client.replay.SimulatedJob.HOUR;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.SimulatedExecution.FinalFailure;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A generated handler of steps, sleeps, joins, {@code tryStep} and {@code waitForAny}. Its expected
 * effects follow from when each event is sent, and from how often each provider fails.
 */
final class ExplicitHandler {
  static final String FAILED_READ = "a read has failed";

  private static final int ATTEMPTS = 3;
  private static final long[] DELAYS_MS = {0, 1, 20, 100, 700, 1500, 6000, 10_000};

  /** The idempotency keys that each provider has seen. */
  final Map<String, Set<String>> keys = new HashMap<>();

  /** The number of reads that can still fail. */
  int badReads;

  /** The first pass of a deployment that raises the attempts, and shortens the lists of events. */
  int deployedAt = Integer.MAX_VALUE;

  /** Whether that deployment also adds steps, and whether it removes some. */
  boolean addsSteps;

  boolean removesSteps;

  /** Replaces {@code tryStep} with a plain step, whose first exception the handler catches. */
  boolean catchesPlainSteps;

  boolean hasJoin;
  boolean hasFailedInBranch;

  private final Random random;
  private final SimulatedExecution execution;
  private final Map<String, Long> sentAt = new HashMap<>();
  private final Map<String, Integer> outages = new HashMap<>();
  private final Map<String, Integer> calls = new HashMap<>();
  private final Map<String, Integer> changes = new HashMap<>();
  private final Set<String> raised = new HashSet<>();
  private final String shared;
  private final List<Node> program;
  private int count;

  private sealed interface Node {
    String id();
  }

  private record Act(String id) implements Node {}

  private record Rest(String id) implements Node {}

  private record Join(String id, boolean isPooled, List<List<Node>> parts) implements Node {}

  /** Reminds after each timeout, and continues with the part of the winner, or with the last. */
  private record Pick(
      String id, List<String> events, int hours, Form form, int rounds, List<List<Node>> parts)
      implements Node {}

  private enum Form {
    DURATION,
    INSTANT,
    /** The rounds after the first use {@code waitForEvent}. */
    SINGLE_EVENT
  }

  /** Calls its providers in turn, and undoes them if one fails. */
  private record Saga(String id, List<String> providers, List<List<Node>> parts) implements Node {}

  ExplicitHandler(Random random, SimulatedExecution execution) {
    this.random = random;
    this.execution = execution;
    shared = event("shared");
    program = block(0);
  }

  private String event(String name) {
    if (random.nextInt(4) > 0) {
      sentAt.put(name, random.nextInt(200) * HOUR + 1 + sentAt.size() * 7001L);
      execution.server.sendAt(name, sentAt.get(name));
    }
    return name;
  }

  private List<Node> block(int depth) {
    return Stream.generate(() -> node(depth)).limit(1 + random.nextInt(depth > 1 ? 1 : 3)).toList();
  }

  private List<List<Node>> parts(int length, int depth) {
    return Stream.generate(() -> block(depth + 1)).limit(length).toList();
  }

  private Node node(int depth) {
    String id = "n" + count++;
    return switch (random.nextInt(depth > 2 ? 2 : 7)) {
      case 0 -> new Act(id);
      case 1 -> new Rest(id);
      case 2 -> new Join(id, random.nextBoolean(), parts(2 + random.nextInt(2), depth));
      case 3, 4 -> pick(id, depth);
      default -> saga(id, depth);
    };
  }

  private Pick pick(String id, int depth) {
    Form form = Form.values()[random.nextInt(3)];
    List<String> events = new ArrayList<>(List.of(event(id + "a")));
    if (form != Form.SINGLE_EVENT) {
      events.add(random.nextBoolean() ? shared : event(id + "b"));
    }
    int hours = 1 + random.nextInt(80);
    return new Pick(
        id, events, hours, form, 1 + random.nextInt(3), parts(events.size() + 1, depth));
  }

  private Saga saga(String id, int depth) {
    List<String> providers =
        IntStream.range(0, 1 + random.nextInt(3)).mapToObj(i -> id + "t" + i).toList();
    // Some recover right after the last try, so that a further one would show.
    providers.forEach(each -> outages.put(each, random.nextInt(ATTEMPTS + 1)));
    return new Saga(id, providers, parts(2, depth));
  }

  private boolean isDeployed() {
    return execution.passes >= deployedAt;
  }

  private long delay() {
    return DELAYS_MS[random.nextInt(DELAYS_MS.length)];
  }

  String run(SimulatedJob job) throws Exception {
    return run(job, program, false);
  }

  private String run(SimulatedJob job, List<Node> nodes, boolean isBranch) throws Exception {
    for (Node node : nodes) {
      between(job, node.id(), isBranch);
      switch (node) {
        case Act(String id) -> job.step(id);
        case Rest(String id) -> job.sleep(id, 7 * HOUR);
        case Join join -> join(job, join);
        case Pick pick -> run(job, choose(job, pick), isBranch);
        case Saga saga -> run(job, book(job, saga, isBranch), isBranch);
      }
    }
    return "";
  }

  private void between(SimulatedJob job, String place, boolean isBranch) throws Exception {
    int change = changes.computeIfAbsent(place, _ -> random.nextInt(12));
    if (isDeployed() ? addsSteps && change == 0 : removesSteps && change == 1) {
      job.step(place + " changed", () -> job.read(delay()));
    } else if (random.nextInt(3) == 0) {
      job.read(delay());
      if (random.nextInt(10) == 0 && badReads-- > 0) {
        hasFailedInBranch |= isBranch;
        throw new IOException(FAILED_READ);
      }
    }
  }

  private void join(SimulatedJob job, Join join) throws Exception {
    hasJoin = true;
    SimulatedJob.Code[] branches =
        join.parts.stream()
            .<SimulatedJob.Code>map(part -> each -> run(each, part, true))
            .toArray(SimulatedJob.Code[]::new);
    job.threads().invokeAll(job.fork(join.isPooled, branches));
  }

  private List<Node> choose(SimulatedJob job, Pick pick) throws Exception {
    List<String> events = new ArrayList<>(pick.events);
    if (!isDeployed() && pick.form != Form.SINGLE_EVENT) {
      events.addFirst(pick.id + " never");
    }
    for (int round = 1; round <= pick.rounds; round++) {
      Map<String, Object> end =
          pick.form == Form.INSTANT
              ? Map.of("until", Instant.ofEpochMilli(pick.hours * HOUR * round).toString())
              : Map.of("delay", Duration.ofHours(pick.hours).toString());
      String event =
          pick.form == Form.SINGLE_EVENT && round > 1
              ? job.waitForEvent(events.getFirst(), pick.hours * HOUR)
              : job.waitForAny(pick.id, events, end);
      if (event != null) {
        job.step(pick.id + " got " + event);
        return pick.parts.get(pick.events.indexOf(event));
      }
      job.step(pick.id + " remind " + round);
    }
    return pick.parts.getLast();
  }

  private List<Node> book(SimulatedJob job, Saga saga, boolean isBranch) throws Exception {
    List<String> undo = new ArrayList<>(List.of(saga.id));
    try {
      for (String name : saga.providers) {
        if (catchesPlainSteps) {
          plainStep(job, name);
        } else {
          int attempts = isDeployed() ? ATTEMPTS + 2 : ATTEMPTS;
          job.tryStep(name, attempts, key -> provide(job, name, key));
        }
        undo.addFirst(name);
        between(job, name + " after", isBranch);
      }
      return saga.parts.getFirst();
    } catch (FinalFailure e) {
      for (String name : undo) {
        job.step("undo " + name);
      }
      return saga.parts.getLast();
    }
  }

  private void plainStep(SimulatedJob job, String name) throws Exception {
    try {
      job.step(name, () -> provide(job, name, name));
    } catch (IOException e) {
      throw new FinalFailure(name);
    }
  }

  private String provide(SimulatedJob job, String name, String key) throws Exception {
    job.read(delay());
    keys.computeIfAbsent(name, _ -> new HashSet<>()).add(key);
    if (isDeployed()) {
      raised.add(name);
    }
    if (calls.merge(name, 1, Integer::sum) <= outages.get(name)) {
      throw new IOException("unavailable");
    }
    job.effect(name);
    return name;
  }

  /** Returns the effects of one uninterrupted run. The execution must have ended. */
  List<String> expected() {
    return expected(program).toList();
  }

  private Stream<String> expected(List<Node> nodes) {
    return nodes.stream()
        .flatMap(node ->
            switch (node) {
              case Act(String id) -> Stream.of(id);
              case Rest _ -> Stream.empty();
              case Join join -> join.parts.stream().flatMap(this::expected);
              case Pick pick -> expected(pick);
              case Saga saga -> expected(saga);
            });
  }

  private Stream<String> expected(Pick pick) {
    String first =
        pick.events.stream()
            .filter(sentAt::containsKey)
            .min(Comparator.comparing(sentAt::get))
            .orElse(null);
    List<String> effects = new ArrayList<>();
    for (int round = 1; round <= pick.rounds; round++) {
      if (first != null && sentAt.get(first) <= deadline(pick, round)) {
        effects.add(pick.id + " got " + first);
        return Stream.concat(
            effects.stream(), expected(pick.parts.get(pick.events.indexOf(first))));
      }
      effects.add(pick.id + " remind " + round);
    }
    return Stream.concat(effects.stream(), expected(pick.parts.getLast()));
  }

  /** A duration counts from the first call, so outages move that deadline. */
  private long deadline(Pick pick, int round) {
    if (pick.form == Form.INSTANT) {
      return pick.hours * HOUR * round;
    }
    StepId call =
        pick.form == Form.SINGLE_EVENT && round > 1
            ? new StepId(pick.events.getFirst() + " (wait)", round - 1)
            : new StepId(pick.id, round);
    long start =
        execution.server.timeOf(new StepId(call.name() + " (deadline)", call.use()), "started_at");
    // Without a stored deadline, the event had arrived before the call.
    StepId decision = new StepId(call.name() + " (decision)", call.use());
    return start < 0 ? execution.server.timeOf(decision, "ended_at") : start + pick.hours * HOUR;
  }

  private Stream<String> expected(Saga saga) {
    List<String> done = saga.providers.stream().takeWhile(this::succeeds).toList();
    boolean hasFailed = done.size() < saga.providers.size();
    Stream<String> undone =
        Stream.concat(done.stream(), Stream.of(saga.id))
            .filter(_ -> hasFailed)
            .map(each -> "undo " + each);
    return Stream.of(done.stream(), undone, expected(saga.parts.get(hasFailed ? 1 : 0)))
        .flatMap(each -> each);
  }

  /**
   * A provider gets further calls only if a fault repeats one, or a deployment precedes its last.
   */
  private boolean succeeds(String provider) {
    boolean hasSucceeded = execution.effects.contains(provider);
    if (outages.get(provider) < ATTEMPTS || !hasSucceeded) {
      return outages.get(provider) < ATTEMPTS;
    }
    assertTrue(raised.contains(provider) || !execution.faults.isEmpty(), "too many tries");
    return true;
  }
}
