package io.scheduleddb.api.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class ExecutionTotalsTest {
  @Test
  void percentilesAreAtMostAQuarterTooHighAndSurviveEncodingAndMerging() {
    Random random = new Random(1);
    for (int round = 0; round < 300; round++) {
      long[] millis =
          random.longs(1 + random.nextInt(200), 0, 2L << random.nextInt(30)).sorted().toArray();
      ExecutionTotals totals = new ExecutionTotals();
      for (long each : millis) {
        ExecutionTotals one = new ExecutionTotals();
        one.addCall(Duration.ofMillis(each), Duration.ZERO, false);
        totals.addAll(ExecutionTotals.read(one.toBytes()));
      }
      long median = millis[(millis.length - 1) / 2];
      long reported = totals.responseTime(0.5).toMillis();
      assertTrue(reported >= median && reported <= median * 1.25, reported + " for " + median);
      assertEquals(millis[millis.length - 1], totals.responseTime(1).toMillis());
      assertEquals(
          LongStream.of(millis).sum() / millis.length, totals.meanResponseTime().toMillis());
      assertEquals(Duration.ZERO, totals.lateness(0.99));
    }
  }
}
