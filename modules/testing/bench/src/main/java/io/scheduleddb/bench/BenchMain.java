package io.scheduleddb.bench;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.CountDownLatch;

/// Runs a benchmark and prints the result. `scripts/bench --help` describes the arguments.
/// [CallSenderBenchmark] uses the additional command `sink`.
public final class BenchMain {
  private static final List<String> NODE =
      List.of("creates", "batches", "deliveries", "lateness", "recurring");

  private BenchMain() {}

  public static void main(String[] args) throws Exception {
    String what = args.length == 0 || args[0].startsWith("--") ? "all" : args[0];
    BenchOptions options = new BenchOptions(List.of(args));
    if (what.equals("sink")) {
      serve();
      return;
    }
    System.out.printf(
        "scripts/bench %s on %d cores, Java %s%n",
        String.join(" ", args), Runtime.getRuntime().availableProcessors(), Runtime.version());
    if (what.equals("growth")) {
      new GrowthScenario(options).measure(System.out::println);
      return;
    }
    for (String scenario : what.equals("all") ? NODE : List.of(what)) {
      System.out.print(measure(scenario, options));
    }
  }

  private static String measure(String scenario, BenchOptions options)
      throws IOException, InterruptedException {
    BenchScenarios scenarios = new BenchScenarios(options);
    return switch (scenario) {
      case "creates" -> scenarios.creates().toString();
      case "client" -> new VersusScenario(options).javaAndDbScheduler();
      case "typescript" -> new VersusScenario(options).typeScriptAndBullMq();
      case "replay" -> new ReplayScenario(options).measure();
      case "workers" ->
          options.has("capacity")
              ? new WorkerCapacityScenario(options).measure()
              : new VersusScenario(options).javaAndBullMq();
      case "everyday" -> new EverydayScenario(options).measure();
      case "relay" -> new RelayScenario(options).measure();
      case "order" -> new FairQueueScenario(options).measure();
      case "dependencies" -> new DependenciesScenario(options).measure();
      case "batches" -> scenarios.batches().toString();
      case "deliveries" -> scenarios.deliveries().toString();
      case "overlays" -> new OverlaysScenario(options).measure();
      case "lateness" -> scenarios.lateness().toString();
      case "light" ->
          "light       CPU server %.1f s%n".formatted(LightLoadScenario.cpuSeconds(options.cold()));
      case "recurring" -> scenarios.recurring().toString();
      case "fairness" -> new FairnessScenario(options).measure();
      case "compare" -> new ComparisonScenario(options).measure();
      case "copies" -> new CopiesScenario(options).measure();
      case "courier" -> CallSenderBenchmark.measure(options);
      case "chart" -> new ChartScenario(options).draw();
      default -> throw new IllegalArgumentException("no such scenario: " + scenario);
    };
  }

  private static void serve() throws IOException, InterruptedException {
    try (SinkServer sink = new SinkServer(0)) {
      System.out.println(sink.url());
      new CountDownLatch(1).await();
    }
  }
}
