package io.scheduleddb.bench;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.delivery.CallSenderOptions;
import io.scheduleddb.delivery.HttpCallSender;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;

/// Measures the HTTP client ([HttpCallSender]) without a node, by calling a [SinkServer] in another
/// process. Options: `--calls --at-once`.
final class CallSenderBenchmark {
  private final CallSender callSender =
      new HttpCallSender(CallSenderOptions.defaults("bench", InstantSource.system()));
  private final Target.Http target;
  private final Semaphore permits;
  private final int concurrency;
  private final AtomicInteger failed = new AtomicInteger();

  private CallSenderBenchmark(String url, int concurrency) {
    this.concurrency = concurrency;
    this.permits = new Semaphore(concurrency);
    this.target =
        new Target.Http(
            url, "POST", List.of(), "{\"n\":1}", Target.Body.ENVELOPE, Duration.ofSeconds(30));
  }

  static String measure(BenchOptions options) throws IOException, InterruptedException {
    int calls = options.number("calls", 100_000);
    Process sink = startSink();
    try (BufferedReader reader = sink.inputReader(StandardCharsets.UTF_8)) {
      CallSenderBenchmark bench =
          new CallSenderBenchmark(reader.readLine(), options.number("at-once", 128));
      bench.make(calls / 2);
      CpuTime cpu = CpuTime.ofThis();
      CpuTime sinkCpu = CpuTime.of(List.of(sink.pid()));
      long start = System.nanoTime();
      bench.make(calls);
      double seconds = (System.nanoTime() - start) / 1e9;
      double own = cpu.seconds();
      bench.callSender.close();
      return String.format(
          Locale.ROOT,
          "courier     %.0f calls/s (%d at once), failed %d%n"
              + "            CPU %.1f us per call, sink %.1f us per call%n",
          calls / seconds,
          bench.concurrency,
          bench.failed.get(),
          own / calls * 1e6,
          sinkCpu.seconds() / calls * 1e6);
    } finally {
      sink.destroy();
    }
  }

  private void make(int calls) throws InterruptedException {
    for (int i = 0; i < calls; i++) {
      permits.acquire();
      callSender.deliver(
          new CallSender.Delivery(
              new JobId("b" + i), false, target, Instant.EPOCH, 1, "w" + i, 1, null),
          result -> {
            if (result.errorType() != null) {
              failed.incrementAndGet();
            }
            permits.release();
          });
    }
    permits.acquire(concurrency);
    permits.release(concurrency);
  }

  /// Starts this program as a sink, which prints its URL as its first line.
  private static Process startSink() throws IOException {
    ProcessHandle.Info self = ProcessHandle.current().info();
    return new ProcessBuilder(
            self.command().orElseThrow(),
            "-XX:TieredStopAtLevel=1",
            "-p",
            System.getProperty("jdk.module.path"),
            "-m",
            "io.scheduleddb.bench/io.scheduleddb.bench.BenchMain",
            "sink")
        .redirectError(ProcessBuilder.Redirect.INHERIT)
        .start();
  }
}
