package io.scheduleddb.web.access;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class RefusalDelayTest {
  private final AtomicLong now = new AtomicLong();
  private final RefusalDelay delay = new RefusalDelay(now::get);

  @Test
  void delaysOnlyAddressesWithManyFailures() {
    for (int i = 0; i < RefusalDelay.FREE; i++) {
      assertEquals(false, delay.isTooMany("10.0.0.1"), "try " + i);
    }
    assertEquals(true, delay.isTooMany("10.0.0.1"));
    assertEquals(false, delay.isTooMany("10.0.0.2"));
    now.addAndGet(RefusalDelay.WINDOW.toNanos() + 1);
    assertEquals(false, delay.isTooMany("10.0.0.1"));
  }
}
