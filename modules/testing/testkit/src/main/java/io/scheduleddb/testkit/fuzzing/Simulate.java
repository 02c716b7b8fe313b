package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.testkit.promises.BrokenPromiseException;
import io.scheduleddb.testkit.simulation.SchedulerFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Implements `scripts/simulate`: runs histories and reports those that break a promise.
///
/// `--seed N` runs one history and `--seeds FROM-TO` a range. `--trace` prints every event of one
/// history, and `--enough N` stops after N failures. `--only KIND` runs one [HistoryKind] for every
/// seed. The exit code is 1 if a promise was broken and 2 if the arguments are invalid.
public final class Simulate {
  private final SchedulerFactory schedulers;
  private final long from;
  private final long to;
  private final int enough;
  private final boolean trace;
  private final @Nullable HistoryKind only;

  private Simulate(SchedulerFactory schedulers, Map<String, String> options) {
    this.schedulers = schedulers;
    String seed = options.get("--seed");
    String[] range = (seed != null ? seed : options.getOrDefault("--seeds", "1-10000")).split("-");
    from = Long.parseLong(range[0]);
    to = range.length == 1 ? from : Long.parseLong(range[1]);
    enough = Integer.parseInt(options.getOrDefault("--enough", "1"));
    String kind = options.get("--only");
    only = kind == null ? null : HistoryKind.named(kind);
    trace = options.containsKey("--trace");
  }

  /// Runs histories with these schedulers and returns the exit code.
  public static int run(SchedulerFactory schedulers, String... arguments) {
    Simulate simulate;
    try {
      simulate = new Simulate(schedulers, options(new ArrayList<>(List.of(arguments))));
    } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
      System.err.println(
          "usage: simulate [--seed N | --seeds FROM-TO] [--trace] [--enough N] [--only KIND]");
      System.err.println(
          "kinds: " + Stream.of(HistoryKind.values()).map(HistoryKind::text).toList());
      return 2;
    }
    List<FailedHistoryException> failed = simulate.trace ? simulate.traced() : simulate.play();
    return failed.isEmpty() ? 0 : 1;
  }

  private static Map<String, String> options(List<String> words) {
    Map<String, String> options = new TreeMap<>();
    while (!words.isEmpty()) {
      String name = words.removeFirst();
      switch (name) {
        case "--trace" -> options.put(name, "");
        case "--seed", "--seeds", "--enough", "--only" -> options.put(name, words.removeFirst());
        default -> throw new IllegalArgumentException(name);
      }
    }
    return options;
  }

  private List<FailedHistoryException> traced() {
    try {
      for (HistoryKind kind : HistoryKind.of(from, only)) {
        kind.run(from, schedulers, line -> System.out.println(line));
      }
      System.out.println("seed " + from + ": every promise was kept");
      return List.of();
    } catch (FailedHistoryException failure) {
      print(failure);
      return List.of(failure);
    }
  }

  /// Prints a failure, with its stack trace if the product itself detected it.
  private static void print(FailedHistoryException failure) {
    System.out.println(failure.getMessage());
    Throwable cause = failure.getCause();
    if (cause != null && !(cause instanceof BrokenPromiseException)) {
      cause.printStackTrace(System.out);
    }
  }

  private List<FailedHistoryException> play() {
    long begin = System.nanoTime();
    SeedRunner.Result result = SeedRunner.play(schedulers, only, from, to, enough);
    List<FailedHistoryException> failed = result.failures();
    Duration taken = Duration.ofNanos(System.nanoTime() - begin);
    failed.stream().limit(1).forEach(Simulate::print);
    if (result.exemptions().executions() > 0) {
      System.out.print(result.exemptions().report());
    }
    long last = failed.size() < enough ? to : failed.getLast().seed();
    long seeds = last - from + 1;
    System.out.printf(
        "%d seeds in %.1f s: %.0f seeds/s, %d failed%n",
        seeds, taken.toMillis() / 1e3, seeds * 1e3 / Math.max(1, taken.toMillis()), failed.size());
    failed.forEach(failure -> System.out.println(failure.seed() + " " + failure.promise()));
    return failed;
  }
}
