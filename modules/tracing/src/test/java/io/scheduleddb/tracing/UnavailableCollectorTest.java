package io.scheduleddb.tracing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.receiver.Collector;
import io.scheduleddb.tracing.TracingOptions.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Tests a collector that is unavailable or rejects spans.
@Timeout(300)
class UnavailableCollectorTest {
  private static final Duration TIMEOUT = TracingSamples.TIMEOUT;
  private static final Logger LOG =
      Logger.getLogger("io.opentelemetry.exporter.otlp.internal.HttpExporter");

  @Test
  void aRejectedExportIsLoggedWithItsStatus() throws Exception {
    try (Collector collector = new Collector().responding(401)) {
      List<String> logged = new CopyOnWriteArrayList<>();
      Handler listening = listening(logged);
      LOG.addHandler(listening);
      OtlpTracing tracing = TracingSamples.tracing(collector.url());
      tracing.granting(1, 1).granted(TracingSamples.GRANT);
      tracing.close();
      Await.within(TIMEOUT).untilValue("a message is logged", () -> logged, it -> !it.isEmpty());
      assertTrue(logged.getFirst().contains("401"), logged::toString);
      LOG.removeHandler(listening);
    }
  }

  private static Duration closing(OtlpTracing tracing) {
    long start = System.nanoTime();
    tracing.close();
    return Duration.ofNanos(System.nanoTime() - start);
  }

  @Test
  @Tag("extended")
  void shutdownWaitsTwoSecondsForAHungCollector() throws IOException {
    try (ServerSocket hangs = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String url = "http://127.0.0.1:" + hangs.getLocalPort();
      OtlpTracing tracing = OtlpTracing.start(TracingSamples.options(url, Kind.ALWAYS_ON, 1));
      tracing.granting(1, 1).granted(TracingSamples.GRANT);
      Duration took = closing(tracing);
      assertTrue(took.toMillis() < 3_000, took.toString());
    }
  }

  @Test
  void shutdownExportsTheRemainingSpansImmediately() {
    try (Collector collector = new Collector()) {
      OtlpTracing tracing = TracingSamples.tracing(collector.url());
      tracing.granting(1, 1).granted(TracingSamples.GRANT);
      tracing.close();
      assertEquals(1, collector.spans("grant").size());
    }
  }

  private static Handler listening(List<String> logged) {
    return new Handler() {
      @Override
      public void publish(LogRecord record) {
        logged.add(new SimpleFormatter().formatMessage(record));
      }

      @Override
      public void flush() {}

      @Override
      public void close() {}
    };
  }
}
