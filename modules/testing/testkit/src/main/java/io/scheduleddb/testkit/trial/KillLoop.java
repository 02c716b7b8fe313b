package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.checker.Tolerance;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Repeatedly kills a single node under load and restarts it with the same data. At the end, it
/// checks all jobs against the guarantees.
public final class KillLoop {
  private static final int CLIENTS = 4;
  private static final Duration START = Duration.ofSeconds(60);

  private KillLoop() {}

  /// The configuration of a run.
  ///
  /// @param round the maximum length of a round; the node is killed during its second half
  /// @param perSecond the total request rate of all clients
  /// @param seed the seed of all random choices
  public record Options(
      Path image, Path directory, int rounds, Duration round, int perSecond, long seed) {}

  /// Runs all rounds and the final checks.
  public static TrialReport run(Options options) throws Exception {
    ServerCluster.Options alone =
        new ServerCluster.Options(
            options.image(),
            options.directory(),
            Map.of("DISCOVERY_STRATEGY", "none", "SCHEDULED_DB_JVM_OPTIONS", ""));
    try (ServerCluster cluster = new ServerCluster(alone, Network.loopback(), 1)) {
      cluster.node(1).start().awaitHealthy(START);
      return kill(cluster, options);
    }
  }

  private static TrialReport kill(ServerCluster cluster, Options options) throws Exception {
    Random random = new Random(options.seed());
    Trial.Options load =
        new Trial.Options(
            CLIENTS,
            options.perSecond(),
            false,
            Duration.ZERO,
            Duration.ofSeconds(5),
            Duration.ofSeconds(30),
            Tolerance.standard(),
            options.seed());
    ServerProcess node = cluster.node(1);
    try (Trial trial = new Trial(cluster, load).start()) {
      for (int round = 0; round < options.rounds(); round++) {
        double part = random.nextDouble(0.5, 1.0);
        Await.pause(Duration.ofMillis((long) (options.round().toMillis() * part)));
        trial.harm(Fault.Kind.KILL, node, node::kill);
        node.start().awaitHealthy(START);
      }
      return trial.finish();
    }
  }

  /// Accepts `[--rounds N] [--seconds N] [--rate N] [--seed N]`. Exits with 1 on a violation.
  public static void main(String[] args) throws Exception {
    Path directory = Files.createTempDirectory("kill-loop");
    long seed = number(args, "--seed", System.nanoTime() & 0xffff);
    Options options =
        new Options(
            image(),
            directory,
            (int) number(args, "--rounds", 5),
            Duration.ofSeconds(number(args, "--seconds", 5)),
            (int) number(args, "--rate", 60),
            seed);
    TrialReport report = run(options);
    System.out.print("seed " + seed + ", " + directory + "\n" + report.text());
    System.exit(report.violations().isEmpty() ? 0 : 1);
  }

  private static Path image() throws IOException {
    return Path.of(System.getProperty(ServerProcess.IMAGE, "target/scheduled-db")).toRealPath();
  }

  private static long number(String[] args, String name, long otherwise) {
    int index = List.of(args).indexOf(name);
    return index < 0 ? otherwise : Long.parseLong(args[index + 1]);
  }
}
