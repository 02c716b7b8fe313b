package io.scheduleddb.bench;

import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Receiver;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/// Measures the lateness of one team's calls while another team has 100,000 calls due at one
/// instant. The other team's receivers take a second to respond to each call. With `--expensive`,
/// the other team is an [ExpensiveTenant] instead.
final class FairnessScenario {
  private static final Duration SLOW = Duration.ofSeconds(1);

  private final BenchOptions options;

  /// Accepts `--jobs --hosts` (the burst), `--rate --spread` (the measured jobs) and `--ahead
  /// --warmup`.
  FairnessScenario(BenchOptions options) {
    this.options = options.or("warmup", 40_000).or("ahead", 20).or("per-host", 128);
  }

  String measure() throws IOException, InterruptedException {
    boolean expensive = options.has("expensive");
    int burst = options.number("jobs", expensive ? 1_000 : 100_000);
    int hosts = options.number("hosts", 1);
    int rate = options.number("rate", 200);
    int jobs = rate * options.number("spread", 10);
    List<Receiver> slow = Stream.generate(FairnessScenario::slow).limit(hosts).toList();
    try (BenchCluster nodes = BenchCluster.start(options);
        SinkServer sink = new SinkServer(jobs)) {
      new BenchScenarios(options).warmUp(nodes, options.number("warmup", 0));
      Instant start = BenchScenarios.ahead(options.number("ahead", 20));
      Duration spread = Duration.ofSeconds(options.number("spread", 10));
      ExpensiveTenant tenant = new ExpensiveTenant(nodes, start, slow.getFirst().url("/"));
      if (expensive) {
        tenant.create(burst, spread);
      } else {
        nodes.create(burst, i -> BenchCluster.job("", start, slow.get(i % hosts).url("/")));
      }
      IntFunction<Instant> due = i -> start.plusMillis(1 + i * 1000L / rate);
      nodes.create(jobs, i -> BenchCluster.job("b" + i, due.apply(i), sink.url()));
      BenchScenarios.checkInTime(start);
      nodes.limited();
      if (expensive) {
        tenant.sendRequestsUntil(start.plus(spread));
      }
      sink.await(jobs, due.apply(jobs));
      Arrivals arrivals = new Arrivals(sink, jobs, due);
      return String.format(
          Locale.ROOT,
          "fairness    %s (%d jobs at %d/s, alongside %s)%n            %s%n",
          arrivals.lateness().millis(),
          jobs,
          rate,
          expensive
              ? burst + " jobs with expensive schedules"
              : burst + " due at once for " + hosts + " slow hosts",
          arrivals.faults());
    } finally {
      slow.forEach(Receiver::close);
    }
  }

  private static Receiver slow() {
    return new Receiver().on("/", Behavior.late(SLOW, Behavior.status(200)));
  }
}
