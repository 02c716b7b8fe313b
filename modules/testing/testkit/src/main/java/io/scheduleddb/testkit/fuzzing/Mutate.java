package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.testkit.simulation.SchedulerFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/// Implements `scripts/mutate`: checks that for each [Mutation], some history fails with it and
/// passes without it. The recorded seed is tried first, because a search can take minutes.
public final class Mutate {
  private static final Path PROJECT = Path.of("");
  private static final Path WORK = Path.of("target/mutations");

  private final SchedulerFactory schedulers;
  private final MutateOptions options;
  private final SortedMap<String, Detection> seeds;

  /// Whether each history passes without a mutation. Many mutations share a history.
  private final Map<History, Boolean> passes = new HashMap<>();

  private int searches;

  private record History(HistoryKind kind, long seed) {}

  private Mutate(SchedulerFactory schedulers, MutateOptions options) throws IOException {
    this.schedulers = schedulers;
    this.options = options;
    this.seeds = RecordedSeeds.read(PROJECT);
  }

  /// Returns the exit code: 1 if a mutation goes undetected, and 2 if the arguments are invalid.
  ///
  /// @param schedulers its class needs a public constructor without parameters
  public static int run(SchedulerFactory schedulers, String... arguments) throws IOException {
    List<Mutation> all = Mutation.all(PROJECT);
    MutateOptions options;
    try {
      options = MutateOptions.parse(all, arguments);
    } catch (IllegalArgumentException e) {
      System.err.println(e.getMessage() + "\nusage: " + MutateOptions.USAGE);
      return 2;
    }
    Mutate mutate = new Mutate(schedulers, options);
    mutate.seeds.keySet().retainAll(all.stream().map(Mutation::name).toList());
    return mutate.detectsAll() ? 0 : 1;
  }

  private boolean detectsAll() throws IOException {
    List<String> failed = new ArrayList<>();
    for (Mutation mutation : options.mutations()) {
      if (!detects(mutation)) {
        failed.add(mutation.name());
      } else if (options.records()) {
        RecordedSeeds.write(PROJECT, seeds);
      }
    }
    if (searches > 0 && options.triesRecorded() && !options.records()) {
      System.out.println("Outdated seeds: " + searches + ". Run: scripts/mutate --record");
    }
    int total = options.mutations().size();
    System.out.printf("%d of %d planted faults detected%n", total - failed.size(), total);
    failed.forEach(name -> System.out.println("Not detected: " + name));
    return failed.isEmpty();
  }

  private boolean detects(Mutation mutation) throws IOException {
    Detection found;
    try (Mutant mutant =
        new Mutant(mutation, schedulers.getClass(), WORK.resolve(mutation.name()))) {
      found = find(mutation, mutant).orElse(null);
    } catch (IllegalStateException e) {
      print(mutation, "NOT RUN");
      e.printStackTrace(System.out);
      return false;
    }
    if (found == null) {
      print(mutation, "NOT FOUND");
      return false;
    }
    if (!passesUnchanged(found)) {
      print(mutation, found.text() + " ALSO FAILS WITHOUT THE MUTATION");
      return false;
    }
    print(mutation, found.text());
    seeds.put(mutation.name(), found);
    return true;
  }

  private boolean passesUnchanged(Detection found) {
    return passes.computeIfAbsent(
        new History(found.kind(), found.seed()),
        it -> SeedRunner.play(schedulers, it.kind(), it.seed(), it.seed(), 1).failures().isEmpty());
  }

  private Optional<Detection> find(Mutation mutation, Mutant mutant) throws IOException {
    Detection recorded = options.triesRecorded() ? seeds.get(mutation.name()) : null;
    if (recorded == null) {
      searches++;
      return mutant.search(options.only(), options.from(), options.to());
    }
    // The unchanged history runs first, so that no class is initialized under the mutation.
    if (passesUnchanged(recorded) && mutant.reproduces(recorded)) {
      return Optional.of(recorded);
    }
    Optional<Detection> found = mutant.search(recorded.kind(), recorded.seed(), recorded.seed());
    if (found.isPresent()) {
      return found;
    }
    searches++;
    // The kind that detected the mutation before is the most likely to detect it again.
    return mutant.search(recorded.kind(), options.from(), options.to());
  }

  private static void print(Mutation mutation, String result) {
    System.out.printf("%-33s %-42s %s%n", mutation.name(), result, mutation.what());
  }
}
