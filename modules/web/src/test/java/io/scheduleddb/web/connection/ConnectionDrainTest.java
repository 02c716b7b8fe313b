package io.scheduleddb.web.connection;

import static io.scheduleddb.web.connection.ConnectionDrain.MAX_DURATION;
import static io.scheduleddb.web.connection.ConnectionDrain.QUIET_PERIOD;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class ConnectionDrainTest {
  private long now;
  private final ConnectionDrain drain = new ConnectionDrain(() -> now);

  @Test
  void endsWhenTheLastKeepAliveConnectionIsClosed() {
    assertTrue(drain.keepAlive("a"));
    assertEquals(Duration.ZERO, drain.remaining());
    drain.begin();
    assertEquals(QUIET_PERIOD, drain.remaining());

    assertFalse(drain.keepAlive("a"));
    drain.closed("a");

    assertEquals(Duration.ZERO, drain.remaining());
  }

  @Test
  void doesNotWaitForQuietClientsOrForNewConnections() {
    drain.keepAlive("idle");
    now += QUIET_PERIOD.toNanos();
    drain.begin();

    assertFalse(drain.keepAlive("new"));

    assertEquals(Duration.ZERO, drain.remaining());
  }

  @Test
  void lastsWhileAPoolIsBeingUsedUpButNotBeyondTheLimit() {
    IntStream.range(0, 100).forEach(drain::keepAlive);
    drain.begin();

    for (int connection = 0; drain.remaining().isPositive(); connection++) {
      now += QUIET_PERIOD.toNanos() / 2;
      assertFalse(drain.keepAlive(connection));
      drain.closed(connection);
    }

    assertEquals(MAX_DURATION.toNanos(), now);
  }
}
