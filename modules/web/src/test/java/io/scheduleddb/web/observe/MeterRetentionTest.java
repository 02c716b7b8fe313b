package io.scheduleddb.web.observe;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.helidon.metrics.api.FunctionalCounter;
import io.helidon.metrics.api.Gauge;
import io.helidon.metrics.api.MeterRegistry;
import io.scheduleddb.web.RunningServer;
import io.scheduleddb.web.endpoint.MetricsEndpoint;
import java.io.IOException;
import java.lang.ref.WeakReference;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Micrometer holds the state of some meters weakly. No meter may stop at a garbage collection.
@Timeout(60)
@Tag("extended")
final class MeterRetentionTest {
  private static final String CPU_WAIT = "process_cpu_wait_seconds";

  private final MeterRegistry registry = MetricsEndpoint.create().registry();

  @TempDir private Path threads;

  private static void collectGarbage() {
    WeakReference<Object> witness = new WeakReference<>(new Object());
    while (!witness.refersTo(null)) {
      System.gc();
    }
  }

  private long count(String name) {
    return registry.meters(meter -> meter.id().name().equals(name)).stream()
        .mapToLong(meter -> ((FunctionalCounter) meter).count())
        .sum();
  }

  private void removeCpuWait() {
    List.copyOf(registry.meters(meter -> meter.id().name().equals(CPU_WAIT)))
        .forEach(registry::remove);
  }

  @Test
  void cpuWaitKeepsCounting() throws IOException {
    Path schedstat = Files.createDirectories(threads.resolve("1")).resolve("schedstat");
    Files.writeString(schedstat, "7 3000000000 5\n");
    removeCpuWait();
    try {
      ProcessMeters.register(new MeterFactory(registry), new CpuWait(threads));
      assertEquals(3, count(CPU_WAIT));

      collectGarbage();
      Files.writeString(schedstat, "7 8000000000 5\n");

      assertEquals(8, count(CPU_WAIT));
    } finally {
      removeCpuWait();
    }
  }

  @Test
  void theCountersOfTheJvmKeepCounting() {
    collectGarbage();
    long before = count("gc.total");
    collectGarbage();
    assertTrue(count("gc.total") > before);
  }

  /// A gauge whose state was collected reads NaN.
  @Test
  void everyGaugeKeepsItsValue() {
    try (RunningServer server = RunningServer.serving()) {
      server.get("/metrics");
      List<Gauge<?>> gauges =
          registry.meters(Gauge.class::isInstance).stream()
              .<Gauge<?>>map(meter -> (Gauge<?>) meter)
              .toList();
      assertTrue(gauges.size() > 30, gauges::toString);

      collectGarbage();

      for (Gauge<?> gauge : gauges) {
        assertFalse(Double.isNaN(gauge.value().doubleValue()), gauge.id().name());
      }
    }
  }
}
