package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StartForecastTest {
  private final StartForecast forecast = new StartForecast();
  private long now;

  /** Runs polls one second apart, whose handlers end at these times after the response. */
  private long after(int polls, int... endsMs) {
    for (int i = 0; i < polls; i++) {
      now += TimeUnit.SECONDS.toNanos(1);
      for (int end : endsMs) {
        forecast.ended(now, now + TimeUnit.MILLISECONDS.toNanos(end));
      }
    }
    return forecast.jobs();
  }

  @Test
  void isZeroAtFirstAndWhileSlowHandlersAreFrequent() {
    assertEquals(0, after(2, 5));
    assertEquals(15, after(1, 5));
    assertEquals(0, after(1, 500));
    assertEquals(0, after(19, 5));
  }

  @Test
  void countsSlotsOnlyIfTheirHandlersRunInParallel() {
    assertEquals(30, after(50, 5, 5));
    assertEquals(15, after(50, 5, 10));
  }

  @Test
  void isZeroUntilTheReleasedJobsHaveRun() {
    assertEquals(75, after(3, 1));
    forecast.released(30);
    assertEquals(0, after(29, 1));
    assertEquals(75, after(1, 1));
  }
}
