package io.scheduleddb.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.server.ReadinessWatch.Readiness;
import io.scheduleddb.testkit.checker.RecordedEvents;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Checks that a node logs each change of readiness or capacity in one line.
class ReadinessWatchTest {
  private final RecordedEvents recorded = new RecordedEvents();
  private Readiness readiness = new Readiness(List.of("member"), "2 more nodes", null);
  private String shortage = "";

  @AfterEach
  void close() {
    recorded.close();
  }

  private ReadinessWatch watch() {
    return new ReadinessWatch(() -> readiness, () -> shortage.isEmpty() ? null : shortage);
  }

  @Test
  void logsEachReadinessChangeWithItsReason() {
    ReadinessWatch watch = watch();
    watch.look();
    watch.look();
    readiness = new Readiness(List.of(), null, null);
    watch.look();
    watch.look();
    readiness = new Readiness(List.of("leader", "working"), null, "there is no leader");
    watch.look();
    readiness = new Readiness(List.of("working"), null, "the clock jumped");
    watch.look();
    readiness = new Readiness(List.of(), null, null);
    watch.look();
    assertEquals(
        List.of("not-ready", "ready", "not-ready", "not-ready", "ready"), recorded.names());
    assertEquals(
        Map.of("checks", "member", "waiting_for", "2 more nodes"),
        recorded.events().getFirst().fields());
    assertEquals(
        Map.of("checks", "leader,working", "trouble", "there is no leader"),
        recorded.events().get(2).fields());
  }

  @Test
  void logsTheStartAndEndOfAShortageOnce() {
    readiness = new Readiness(List.of(), null, null);
    ReadinessWatch watch = watch();
    watch.look();
    for (String now : List.of("81 %", "82 %", "", "")) {
      shortage = now;
      watch.look();
    }
    assertEquals(List.of("ready", "full", "room-again"), recorded.names());
    assertEquals(Map.of("limit", "81 %"), recorded.events("full").getFirst().fields());
  }
}
