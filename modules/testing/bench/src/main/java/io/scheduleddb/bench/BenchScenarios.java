package io.scheduleddb.bench;

import io.scheduleddb.bench.chart.Median;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;

/// The basic benchmarks of a node or cluster.
final class BenchScenarios {
  /// The step by which [#recurring] shuffles its jobs: the i-th job created is `i * STRIDE % jobs`.
  /// The step is prime, so each job is created exactly once. It is also close to a billion divided
  /// by the golden ratio, which places consecutively created jobs far apart.
  private static final long STRIDE = 618_034_003;

  private final BenchOptions options;

  BenchScenarios(BenchOptions options) {
    this.options = options;
  }

  /// Measures requests that create one job each, with one request in flight per connection.
  /// Options: `--connections --seconds --warmup`.
  CreatesResult creates() throws IOException, InterruptedException {
    int connections = options.number("connections", 64);
    String json = jobDueTomorrow();
    try (BenchCluster nodes = BenchCluster.start(options)) {
      // Warm up with at least 64 connections. With only a few, JIT compilation would take minutes.
      RequestLoop.postFor(nodes, json, Math.max(64, connections), options.number("warmup", 5));
      nodes.limited();
      CpuTime server = nodes.cpu();
      CpuTime leader = nodes.leaderCpu();
      CpuTime generator = CpuTime.ofThis();
      RequestLoop.Result result =
          RequestLoop.postFor(nodes, json, connections, options.number("seconds", 15));
      return new CreatesResult(
          result, connections, server.seconds(), leader.seconds(), generator.seconds());
    }
  }

  /// Measures batches that are sent one at a time. Options: `--jobs` and `--warmup`, both numbers
  /// of jobs.
  BatchesResult batches() throws IOException, InterruptedException {
    int jobs = options.number("jobs", 200_000);
    String json = jobDueTomorrow();
    try (BenchCluster nodes = BenchCluster.start(options)) {
      nodes.create(options.number("warmup", 200_000), _ -> json);
      nodes.limited();
      CpuTime server = nodes.cpu();
      long begin = System.nanoTime();
      nodes.create(jobs, _ -> json);
      return new BatchesResult(jobs, (System.nanoTime() - begin) / 1e9, server.seconds());
    }
  }

  private static String jobDueTomorrow() {
    return BenchCluster.job("", Instant.now().plus(1, ChronoUnit.DAYS), "http://127.0.0.1:9/");
  }

  /// Measures the delivery of many jobs that are due at the same instant. Options: `--jobs`,
  /// `--ahead` (seconds until they are due) and `--warmup` (a number of deliveries).
  BurstResult deliveries() throws IOException, InterruptedException {
    int jobs = options.number("jobs", 20_000);
    try (BenchCluster nodes = BenchCluster.start(options);
        SinkServer sink = new SinkServer(jobs)) {
      warmUp(nodes, options.number("warmup", 0));
      Instant due = ahead(options.number("ahead", 15));
      nodes.create(jobs, i -> BenchCluster.job("b" + i, due, sink.url()));
      checkInTime(due);
      nodes.limited();
      awaitInstant(due);
      CpuTime server = nodes.cpu();
      CpuTime leader = nodes.leaderCpu();
      sink.await(jobs, due);
      double cpu = server.seconds();
      double ofLeader = leader.seconds();
      return new BurstResult(new Arrivals(sink, jobs, i -> due), jobs, cpu, ofLeader);
    }
  }

  /// Returns the size of the database per finished one-time job with a generated ID and a payload
  /// of 100 bytes. Option: `--jobs`.
  double bytesPerJob() throws IOException, InterruptedException {
    int jobs = options.number("jobs", 50_000);
    try (BenchCluster nodes = BenchCluster.start(options);
        SinkServer sink = new SinkServer(0).idle()) {
      String json =
          "{\"delay\":\"1s\",\"payload\":\"%s\",\"webhook_url\":\"%s\"}"
              .formatted("x".repeat(98), sink.url());
      nodes.create(jobs, _ -> json);
      Await.within(Duration.ofMinutes(10))
          .untilValue(jobs + " jobs have completed", () -> nodes.completedJobs(), it -> it == jobs);
      // A shutdown moves the write-ahead log into the database.
      nodes.leader().terminate(Duration.ofMinutes(1));
      return (double) Files.size(nodes.leader().data().resolve("state/scheduled.db")) / jobs;
    }
  }

  /// Delivers `jobs` jobs, before any CPU quota applies.
  void warmUp(BenchCluster nodes, int jobs) throws IOException, InterruptedException {
    if (jobs > 0) {
      try (SinkServer sink = new SinkServer(jobs)) {
        Instant due = ahead(options.number("ahead", 15));
        nodes.create(jobs, i -> BenchCluster.job("w" + i, due, sink.url()));
        sink.await(jobs, due);
      }
    }
  }

  /// Measures how late calls start while many other jobs are stored. Options: `--rate --spread
  /// --pending --ahead --warmup`.
  LatenessResult lateness() throws IOException, InterruptedException {
    int rate = options.number("rate", 200);
    int jobs = rate * options.number("spread", 60);
    int pending = options.number("pending", 1_000_000);
    try (BenchCluster nodes = BenchCluster.start(options);
        SinkServer sink = new SinkServer(jobs)) {
      warmUp(nodes, options.number("warmup", 0));
      Instant later = Instant.now().plus(1, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
      nodes.create(pending, i -> BenchCluster.job("", later.plusSeconds(i % 86_400), sink.url()));
      Instant start = ahead(options.number("ahead", 15));
      IntFunction<Instant> due = i -> start.plusMillis(i * 1000L / rate);
      nodes.create(jobs, i -> BenchCluster.job("b" + i, due.apply(i), sink.url()));
      checkInTime(start);
      nodes.limited();
      CpuTime server = nodes.cpu();
      long memory = medianMemory(nodes, start, due.apply(jobs));
      sink.await(jobs, due.apply(jobs));
      double cpu = server.seconds();
      return new LatenessResult(new Arrivals(sink, jobs, due), jobs, rate, pending, cpu, memory);
    }
  }

  /// Returns the leader's median resident memory in bytes. It samples once a second, because single
  /// samples vary by 10%.
  private static long medianMemory(BenchCluster nodes, Instant from, Instant until)
      throws IOException, InterruptedException {
    List<Double> readings = new ArrayList<>();
    for (Instant at = from; !at.isAfter(until); at = at.plusSeconds(1)) {
      awaitInstant(at);
      readings.add((double) nodes.leaderMemory());
    }
    return Math.round(Median.of(readings));
  }

  /// Measures recurring jobs that become due one after another. Options: `--rate --seconds --jobs
  /// --warmup`. No job is due twice during the measurement, but each execution computes and stores
  /// the job's next scheduled time. The jobs aren't created in the order in which they are due, so
  /// consecutive executions are scattered across the store.
  RecurringResult recurring() throws IOException, InterruptedException {
    int rate = options.number("rate", 2_000);
    int jobs = options.number("jobs", 1_000_000);
    int measured = Math.min(jobs, rate * options.number("seconds", 60));
    try (BenchCluster nodes = BenchCluster.start(options);
        SinkServer sink = new SinkServer(measured).idle()) {
      Duration interval = Duration.ofMillis(jobs * 1000L / rate);
      Instant anchor = ahead(0);
      nodes.create(
          jobs,
          i -> {
            int job = (int) (i * STRIDE % jobs);
            return BenchCluster.recurring(
                "b" + job, anchor.plusMillis(job * 1000L / rate), interval, sink.url());
          });
      Instant start = ahead(options.number("warmup", 30));
      long first = Duration.between(anchor, start).toMillis() * rate / 1000 + 1;
      awaitInstant(start.minusMillis(1));
      sink.watch((int) (first % jobs), jobs);
      IntFunction<Instant> due = i -> anchor.plusMillis((first + i) * 1000L / rate);
      CpuTime server = nodes.cpu();
      sink.await(measured, due.apply(measured));
      double cpu = server.seconds();
      return new RecurringResult(new Arrivals(sink, measured, due), measured, rate, jobs, cpu);
    }
  }

  static Instant ahead(int seconds) {
    return Instant.now().plusSeconds(seconds).truncatedTo(ChronoUnit.MILLIS);
  }

  static void checkInTime(Instant due) {
    if (!Instant.now().isBefore(due)) {
      throw new IllegalStateException("creating took longer than --ahead allows");
    }
  }

  static void awaitInstant(Instant instant) throws InterruptedException {
    long millis = Duration.between(Instant.now(), instant).toMillis();
    new CountDownLatch(1).await(millis, TimeUnit.MILLISECONDS);
  }
}
