package io.scheduleddb.bench;

import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/// Records a log on the image `--with`, and applies it with the state machine and store of both
/// images. The two alternate every few entries and report their thread's CPU time, which resolves
/// differences of a few percent even on a busy machine. The first half of the log is the warm-up.
final class ReplayScenario {
  private static final int STEPS = 200;
  private static final int JOBS_PER_BURST = 2_000;

  private final BenchOptions options;
  private final int jobs;
  private final Path before;
  private final Path now;

  ReplayScenario(BenchOptions options) throws IOException {
    this.options = options;
    jobs = options.number("jobs", 60_000);
    now = Path.of(options.text("image", "target/scheduled-db")).toRealPath();
    before = Path.of(options.text("with", now.toString())).toRealPath();
  }

  String measure() throws IOException, InterruptedException {
    StringBuilder table =
        new StringBuilder(
            "| applier CPU per execution, µs | before | now | now : before | digests |\n|---|---|---|---|---|\n");
    for (String workload : options.text("figures", "workers,webhooks,recurring").split(",")) {
      try (BenchCluster nodes = BenchCluster.start(options.with("image", before));
          SinkServer sink = new SinkServer(0).idle()) {
        run(workload, nodes, sink.url());
        awaitCompleted(nodes, workload.equals("recurring") ? JOBS_PER_BURST : jobs);
        // A shutdown would compact the log.
        nodes.leader().kill();
        table.append(replay(workload, nodes.leader().data().toString()));
      }
    }
    return table.toString();
  }

  private void run(String workload, BenchCluster nodes, String url)
      throws IOException, InterruptedException {
    switch (workload) {
      case "workers" -> {
        try (PeerProcess client = PeerProcess.java("ClientWorkloads", nodes.leader().url())) {
          for (int done = 0; done < jobs; done += JOBS_PER_BURST) {
            client.ask("both", JOBS_PER_BURST, 64, 100);
          }
        }
      }
      case "webhooks" -> {
        for (int done = 0; done < jobs; done += JOBS_PER_BURST) {
          awaitCompleted(nodes, done);
          nodes.create(JOBS_PER_BURST, _ -> BenchCluster.job("", Instant.now(), url));
        }
      }
      case "recurring" -> {
        String json =
            "{\"interval\":\"1s\",\"max_occurrences\":%d,\"webhook_url\":\"%s\"}"
                .formatted(Math.ceilDiv(jobs, JOBS_PER_BURST), url);
        nodes.create(JOBS_PER_BURST, _ -> json);
      }
      default ->
          throw new IllegalArgumentException(
              "--figures has \"" + workload + "\"; expected workers, webhooks or recurring");
    }
  }

  private static void awaitCompleted(BenchCluster nodes, int count)
      throws IOException, InterruptedException {
    Await.within(Duration.ofMinutes(10))
        .untilValue(count + " jobs have completed", () -> nodes.completedJobs(), it -> it >= count);
  }

  private String replay(String workload, String data) throws IOException {
    try (PeerProcess first = PeerProcess.inImage(before, "LogReplayer", data);
        PeerProcess second = PeerProcess.inImage(now, "LogReplayer", data)) {
      double nanosBefore = 0;
      double nanosNow = 0;
      first.ask("apply", 1, 2);
      second.ask("apply", 1, 2);
      for (int step = STEPS / 2 + 1; step <= STEPS; step++) {
        nanosBefore += Double.parseDouble(first.ask("apply", step, STEPS));
        nanosNow += Double.parseDouble(second.ask("apply", step, STEPS));
      }
      double scale = 1e-3 / (jobs / 2.0);
      return String.format(
          Locale.ROOT,
          "| %s | %.1f | %.1f | %.2f | %s |%n",
          workload,
          nanosBefore * scale,
          nanosNow * scale,
          nanosNow / nanosBefore,
          compareDigests(first, second));
    }
  }

  /// Across schemas, only the part of a digest before its hyphen is comparable.
  private static String compareDigests(PeerProcess first, PeerProcess second) throws IOException {
    String one = first.ask("digest");
    String other = second.ask("digest");
    if (one.equals(other)) {
      return "equal";
    }
    int shared = one.indexOf('-') + 1;
    if (first.ask("schema").equals(second.ask("schema"))
        || (other.contains("-") && !one.regionMatches(0, other, 0, shared))) {
      throw new IllegalStateException("the replicas differ: " + one + " and " + other);
    }
    return shared > 0 && other.contains("-")
        ? "equal in the part that both schemas share"
        : "not comparable";
  }
}
