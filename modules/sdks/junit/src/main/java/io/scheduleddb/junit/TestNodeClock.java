package io.scheduleddb.junit;

import java.time.Clock;
import java.time.Instant;
import java.time.ZoneId;
import java.util.function.Supplier;

/** A clock that reads the time of a test node. */
final class TestNodeClock extends Clock {
  private final Supplier<Instant> now;
  private final ZoneId zone;

  TestNodeClock(Supplier<Instant> now, ZoneId zone) {
    this.now = now;
    this.zone = zone;
  }

  @Override
  public Instant instant() {
    return now.get();
  }

  @Override
  public ZoneId getZone() {
    return zone;
  }

  @Override
  public Clock withZone(ZoneId other) {
    return new TestNodeClock(now, other);
  }
}
