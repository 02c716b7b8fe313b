package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Compares two images, alternating between them so that background load affects both equally. The
/// result is a Markdown table of the medians of all rounds.
final class ComparisonScenario {
  private static final double MICROS = 1e6;
  private static final double MEBIBYTE = 1 << 20;

  /// The number of times that a node is started in each round. Several starts are needed because
  /// the startup time varies by 20%.
  private static final int STARTS = 5;

  /// The available measurements, each of which returns named figures.
  private static final Map<String, Measurement> ALL = new LinkedHashMap<>();

  static {
    ALL.put("creates", ComparisonScenario::creates);
    ALL.put("batches", ComparisonScenario::batches);
    ALL.put("deliveries", ComparisonScenario::deliveries);
    ALL.put("lateness", ComparisonScenario::lateness);
    ALL.put("recurring", ComparisonScenario::recurring);
    ALL.put("cold", ComparisonScenario::cold);
    ALL.put("light", ComparisonScenario::light);
    ALL.put("start", ComparisonScenario::start);
    ALL.put("idle", ComparisonScenario::idle);
    ALL.put("disk", ComparisonScenario::disk);
    ALL.put("size", ComparisonScenario::size);
  }

  private final BenchOptions options;

  @FunctionalInterface
  private interface Measurement {
    Map<String, Double> of(BenchOptions options) throws IOException, InterruptedException;
  }

  /// Accepts `--with` (the other image), `--rounds` and `--figures` (keys of [#ALL]).
  ComparisonScenario(BenchOptions options) {
    this.options = options;
  }

  String measure() throws IOException, InterruptedException {
    String other = options.text("with", "");
    if (other.isEmpty()) {
      throw new IllegalArgumentException("compare needs another image: --with FOLDER");
    }
    StringBuilder table = new StringBuilder();
    table.append("| what | before | now | now : before |\n|---|---|---|---|\n");
    for (String name : options.text("figures", String.join(",", ALL.keySet())).split(",")) {
      Measurement measurement = ALL.get(name);
      if (measurement == null) {
        throw new IllegalArgumentException("--figures must be a subset of " + ALL.keySet());
      }
      Map<String, List<Double>> before = new LinkedHashMap<>();
      Map<String, List<Double>> now = new LinkedHashMap<>();
      for (int round = 0; round < options.number("rounds", 5); round++) {
        add(measurement.of(options.with("image", other)), before);
        add(measurement.of(options), now);
      }
      now.forEach((figure, values) ->
          table.append(
              line(figure, Median.of(before.getOrDefault(figure, values)), Median.of(values))));
    }
    return table.toString();
  }

  private static void add(Map<String, Double> figures, Map<String, List<Double>> to) {
    figures.forEach((name, value) -> to.computeIfAbsent(name, _ -> new ArrayList<>()).add(value));
  }

  private static String line(String figure, double before, double now) {
    return String.format(
        Locale.ROOT, "| %s | %s | %s | %.2f |%n", figure, text(before), text(now), now / before);
  }

  private static String text(double value) {
    return String.format(Locale.ROOT, value < 100 ? "%.2f" : "%.0f", value);
  }

  private static Map<String, Double> creates(BenchOptions options)
      throws IOException, InterruptedException {
    CreatesResult result = new BenchScenarios(options.or("warmup", 15).or("seconds", 10)).creates();
    return figures(
        "creates per second",
        result.perSecond(),
        "CPU of a create, µs",
        result.serverCpu() / result.requests().accepted() * MICROS);
  }

  private static Map<String, Double> batches(BenchOptions options)
      throws IOException, InterruptedException {
    BatchesResult result = new BenchScenarios(options).batches();
    return figures(
        "jobs per second in batches",
        result.perSecond(),
        "CPU of a job in a batch, µs",
        result.serverCpu() / result.jobs() * MICROS);
  }

  private static Map<String, Double> deliveries(BenchOptions options)
      throws IOException, InterruptedException {
    BurstResult result = new BenchScenarios(options.or("warmup", 20_000)).deliveries();
    return figures(
        "deliveries per second",
        result.perSecond(),
        "CPU of a delivery, µs",
        result.serverCpu() / result.jobs() * MICROS);
  }

  private static Map<String, Double> lateness(BenchOptions options)
      throws IOException, InterruptedException {
    LatenessResult result = new BenchScenarios(options.or("spread", 30)).lateness();
    return figures(
        "lateness among pending jobs, p99, ms",
        result.arrivals().lateness().at(99) / 1e3,
        "memory with pending jobs, MiB",
        result.memory() / MEBIBYTE);
  }

  private static Map<String, Double> recurring(BenchOptions options)
      throws IOException, InterruptedException {
    RecurringResult result = new BenchScenarios(options.or("seconds", 30)).recurring();
    return figures(
        "CPU of a recurring execution, µs",
        result.serverCpu() / result.executions() * MICROS,
        "lateness of recurring jobs, p99, ms",
        result.arrivals().lateness().at(99) / 1e3);
  }

  private static Map<String, Double> cold(BenchOptions options)
      throws IOException, InterruptedException {
    BurstResult result =
        new BenchScenarios(options.cold().or("jobs", 3_000).or("ahead", 15)).deliveries();
    return figures(
        "deliveries per second after a start",
        result.perSecond(),
        "CPU of a delivery after a start, µs",
        result.serverCpu() / result.jobs() * MICROS);
  }

  private static Map<String, Double> light(BenchOptions options)
      throws IOException, InterruptedException {
    return Map.of(
        "CPU under light load after a start, s",
        LightLoadScenario.cpuSeconds(options.cold().or("nodes", 3)));
  }

  private static Map<String, Double> start(BenchOptions options)
      throws IOException, InterruptedException {
    List<Double> seconds = new ArrayList<>();
    for (int i = 0; i < STARTS; i++) {
      long begin = System.nanoTime();
      try (BenchCluster _ = BenchCluster.start(options)) {
        seconds.add((System.nanoTime() - begin) / 1e9);
      }
    }
    return Map.of("start of an empty node, s", Median.of(seconds));
  }

  private static Map<String, Double> idle(BenchOptions options)
      throws IOException, InterruptedException {
    try (BenchCluster nodes = BenchCluster.start(options)) {
      CountDownLatch never = new CountDownLatch(1);
      int seconds = options.number("seconds", 60);
      never.await(seconds, TimeUnit.SECONDS);
      CpuTime cpu = nodes.cpu();
      never.await(seconds, TimeUnit.SECONDS);
      return figures(
          "CPU of an idle node, %",
          cpu.seconds() / seconds * 100,
          "memory of an idle node, MiB",
          nodes.leaderMemory() / MEBIBYTE);
    }
  }

  private static Map<String, Double> disk(BenchOptions options)
      throws IOException, InterruptedException {
    return Map.of("disk per finished job, bytes", new BenchScenarios(options).bytesPerJob());
  }

  private static Map<String, Double> size(BenchOptions options) throws IOException {
    Path image = Path.of(options.text("image", "target/scheduled-db")).toRealPath();
    double bytes = 0;
    try (Stream<Path> files = Files.walk(image)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        bytes += Files.size(file);
      }
    }
    return new LinkedHashMap<>(Map.of("size of the image, MiB", bytes / MEBIBYTE));
  }

  private static Map<String, Double> figures(
      String name, double value, String second, double other) {
    Map<String, Double> figures = new LinkedHashMap<>();
    figures.put(name, value);
    figures.put(second, other);
    return figures;
  }
}
