package io.scheduleddb.api.namespace;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class CarrierTurnsTest {
  private static final int REQUESTS = 200 * Runtime.getRuntime().availableProcessors();

  private final CarrierTurns turns = new CarrierTurns();

  @Test
  void anotherTenantOvertakesABurstOfCpuBoundRequests() throws Exception {
    AtomicInteger begun = new AtomicInteger();
    AtomicBoolean isOvertaken = new AtomicBoolean();
    CountDownLatch burst = new CountDownLatch(1);
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < REQUESTS; i++) {
        threads.execute(() ->
            turns.run(
                "big",
                () -> {
                  CarrierTurns.await();
                  begun.incrementAndGet();
                  burst.countDown();
                  long end = System.nanoTime() + Duration.ofMillis(10).toNanos();
                  while (!isOvertaken.get() && end - System.nanoTime() > 0) {
                    Thread.onSpinWait();
                  }
                  return true;
                }));
      }
      burst.await();
      int before =
          threads
              .submit(() ->
                  turns.run(
                      "small",
                      () -> {
                        CarrierTurns.await();
                        return begun.get();
                      }))
              .get();
      isOvertaken.set(true);
      assertTrue(before < REQUESTS / 2, before + " of " + REQUESTS + " requests came first");
    }
  }
}
