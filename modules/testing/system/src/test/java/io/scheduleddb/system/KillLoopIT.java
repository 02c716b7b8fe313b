package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.trial.KillLoop;
import io.scheduleddb.testkit.trial.TrialReport;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// The guarantees hold when a node is killed under load. For longer runs, use `scripts/kill-loop`.
class KillLoopIT {
  private static final Path IMAGE = Path.of(System.getProperty(ServerProcess.IMAGE));

  @TempDir private Path folder;

  @Test
  @Timeout(300)
  void keepsItsGuaranteesWhenKilledRepeatedly() throws Exception {
    long seed = System.nanoTime();
    TrialReport report =
        KillLoop.run(
            new KillLoop.Options(
                IMAGE.toAbsolutePath(), folder, 2, Duration.ofSeconds(4), 60, seed));
    assertEquals(List.of(), report.violations(), report.text());
  }
}
