package io.scheduleddb.scheduler;

import static io.scheduleddb.api.job.Outcome.UNKNOWN;
import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.HistoryCommand;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.scheduler.restore.BackupRestorer;
import io.scheduleddb.scheduler.restore.RestoreForecast;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/// A cluster that a test fills, and then restores with the time until which it ran.
abstract class RanUntilFixture {
  @TempDir Path directory;
  Simulation cluster;

  @BeforeEach
  void start() {
    cluster = new Simulation(directory, 1);
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  /// Replaces the cluster with one that is restored from its current state.
  RestoreForecast restore(int ranUntilSecond, int nowSecond) {
    var options = Simulation.options("node-1", new Simulation.Limits(Duration.ofSeconds(10), 8, 8));
    var restorer =
        new BackupRestorer(options, cluster.store(), new LogPosition(9, 1_000_000), in(nowSecond));
    restorer.run(in(ranUntilSecond));
    LogPosition held = cluster.store().applied();
    cluster.close();
    cluster = Simulation.resumed(directory, held, in(nowSecond));
    advance(2);
    return restorer.forecast();
  }

  void advance(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  /// Redelivers the executions that the documented filter selects.
  void redeliver() {
    var filter = new HistoryEntry.Filter(Set.of(UNKNOWN), null, Map.of(), null, null);
    List<HistoryCommand.Recorded> all =
        cluster.store().reader().settled(filter, null, 1_000, 1 << 20).page().items().stream()
            .filter(it -> String.valueOf(it.execution().reason()).contains("ran-until"))
            .map(it ->
                new HistoryCommand.Recorded(
                    it.job(), it.execution().due(), it.place().recordedAt()))
            .toList();
    assertEquals(
        new Reply.ExecutionsAdded(all.size()),
        cluster.apply(new ManualRunCommand.RedeliverExecutions(all, null, false)));
    advance(2);
  }

  List<String> called() {
    return cluster.deliveries().stream().map(each -> each.job().value()).toList();
  }

  void expect(String id, Outcome... outcomes) {
    assertEquals(
        List.of(outcomes), cluster.outcomes(id).stream().filter(Objects::nonNull).toList(), id);
  }
}
