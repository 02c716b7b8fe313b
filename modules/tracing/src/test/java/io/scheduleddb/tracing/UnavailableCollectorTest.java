package io.scheduleddb.tracing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.receiver.Collector;
import io.scheduleddb.tracing.TracingOptions.Kind;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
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
  private static final Logger LOG = Logger.getLogger("scheduled-db.tracing");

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
      assertEquals(
          List.of("1 spans were lost in total: the collector returned status 401"), logged);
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

  /// An exporter that the test releases one batch at a time.
  private static final class Slow implements SpanExporter {
    private final Semaphore let = new Semaphore(0);
    private final AtomicInteger begun = new AtomicInteger();
    private final AtomicInteger taken = new AtomicInteger();
    private volatile boolean fails;

    @Override
    public CompletableResultCode export(Collection<SpanData> spans) {
      begun.incrementAndGet();
      let.acquireUninterruptibly();
      taken.addAndGet(spans.size());
      return fails
          ? CompletableResultCode.ofExceptionalFailure(new IOException("gone fishing"))
          : CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode flush() {
      return CompletableResultCode.ofSuccess();
    }

    @Override
    public CompletableResultCode shutdown() {
      return CompletableResultCode.ofSuccess();
    }
  }

  @Test
  void aFullQueueDropsSpansAndCountsThem() throws Exception {
    Slow exporter = new Slow();
    SpanQueue queue = new SpanQueue(exporter, TIMEOUT, TIMEOUT);
    Tracer tracer = SdkTracerProvider.builder().addSpanProcessor(queue).build().get("test");
    spans(tracer, SpanQueue.BATCH);
    Await.within(TIMEOUT).untilValue("an export begins", () -> exporter.begun.get(), it -> it == 1);
    spans(tracer, SpanQueue.CAPACITY + 7);
    assertEquals(7, queue.lost());
    exporter.let.release(100);
    queue.close();
    assertEquals(SpanQueue.BATCH + SpanQueue.CAPACITY, exporter.taken.get());
  }

  private static void spans(Tracer tracer, int count) {
    for (int i = 0; i < count; i++) {
      tracer.spanBuilder("s" + i).startSpan().end();
    }
  }

  @Test
  void anUnavailableCollectorIsLoggedOnceAMinuteAndDoesNotDelayShutdown() throws Exception {
    List<String> logged = new CopyOnWriteArrayList<>();
    Handler listening = listening(logged);
    LOG.addHandler(listening);
    Slow exporter = new Slow();
    exporter.fails = true;
    SpanQueue queue = new SpanQueue(exporter, TIMEOUT, TIMEOUT);
    Tracer tracer = SdkTracerProvider.builder().addSpanProcessor(queue).build().get("test");
    for (int batch = 1; batch <= 3; batch++) {
      int lost = batch * SpanQueue.BATCH;
      spans(tracer, SpanQueue.BATCH);
      exporter.let.release();
      Await.within(TIMEOUT)
          .untilValue(lost + " spans are lost", () -> queue.lost(), it -> it == lost);
    }
    spans(tracer, 1);
    long start = System.nanoTime();
    queue.close();
    assertTrue(System.nanoTime() - start < TIMEOUT.dividedBy(2).toNanos());
    assertEquals(1, logged.size(), logged.toString());
    assertTrue(
        logged.getFirst().contains("512 spans were lost")
            && logged.getFirst().contains("gone fishing"),
        logged.toString());
    LOG.removeHandler(listening);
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
