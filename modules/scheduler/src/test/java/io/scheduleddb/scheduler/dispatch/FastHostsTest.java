package io.scheduleddb.scheduler.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.SlotEntry;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class FastHostsTest {
  private final FastHosts hosts = new FastHosts();
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private long jobs;

  private SlotEntry start(String host) {
    SlotEntry entry = new SlotEntry(1, now, jobs++, now, 1);
    hosts.step(now);
    hosts.started(entry, host);
    return entry;
  }

  private void call(String host, int times, int responseMillis, int permitMillis) {
    for (int i = 0; i < times; i++) {
      SlotEntry entry = start(host);
      now = now.plusMillis(permitMillis);
      hosts.completed(entry, Duration.ofMillis(responseMillis));
      hosts.step(now);
    }
  }

  @Test
  void aHostIsFastIfItsPermitsAreSpentInsideTheNode() {
    call("throttled", 20, 450, 900);
    call("slow", 20, 880, 900);
    call("slow and throttled", 20, 5_000, 5_450);

    assertEquals(List.of("throttled"), hosts.names());
  }

  @Test
  void aHostIsNotFastIfSomeOfItsCallsHang() {
    call("a", 1_000, 5, 5);
    assertEquals(List.of("a"), hosts.names());

    for (int i = 0; i < 100; i++) {
      start("a");
    }
    call("a", 1_000, 5, 5);

    assertEquals(List.of(), hosts.names());
  }

  @Test
  void considersABoundedNumberOfHosts() {
    for (int i = 0; i < 1_000; i++) {
      call("host" + i, 1, 5, 5);
    }

    assertEquals(16, hosts.names().size());
  }
}
