package io.scheduleddb.tracing;

import io.opentelemetry.context.Context;
import io.opentelemetry.exporter.internal.FailedExportException.HttpExportException;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// Buffers finished spans in a bounded queue, from which the thread `traces` exports them in
/// batches. A full queue drops new spans, and losses are logged once a minute. Only shutdown waits
/// for the collector, for a limited time.
///
/// OpenTelemetry's batch processor is similar, but reports dropped spans only as a metric, and
/// delays shutdown even when the collector is down.
final class SpanQueue implements SpanProcessor {
  /// Enough for half a second at about 8,000 spans per second. A full queue takes at most 4 MB.
  static final int CAPACITY = 4_096;

  static final int BATCH = 512;

  /// How long the export thread waits for more spans before it sends an incomplete batch.
  private static final Duration LINGER = Duration.ofSeconds(1);

  private static final Duration WARNING_INTERVAL = Duration.ofMinutes(1);
  private static final Logger LOG = Logger.getLogger("scheduled-db.tracing");

  /// The logger of OpenTelemetry's exporter. It is silenced because it logs a stack trace for each
  /// failure. This class logs one line instead.
  private static final Logger EXPORTER =
      Logger.getLogger("io.opentelemetry.exporter.otlp.internal.HttpExporter");

  /// A sentinel that wakes the export thread at shutdown.
  private static final Object END = new Object();

  private final SpanExporter exporter;
  private final Duration timeout;
  private final Duration flushTimeout;
  private final BlockingQueue<Object> queue = new ArrayBlockingQueue<>(CAPACITY);
  private final AtomicLong lost = new AtomicLong();
  private final Thread thread;
  private @Nullable Long warnedAt;
  private volatile boolean closing;
  private volatile boolean lastExportFailed;

  /// @param timeout the exporter's time limit for one batch
  /// @param flushTimeout how long shutdown waits for the remaining spans
  SpanQueue(SpanExporter exporter, Duration timeout, Duration flushTimeout) {
    this.exporter = exporter;
    this.timeout = timeout;
    this.flushTimeout = flushTimeout;
    EXPORTER.setFilter(_ -> false);
    thread = Thread.ofPlatform().name("traces").daemon().start(this::run);
  }

  @Override
  public void onStart(Context parent, ReadWriteSpan span) {}

  @Override
  public boolean isStartRequired() {
    return false;
  }

  @Override
  public void onEnd(ReadableSpan span) {
    if (span.getSpanContext().isSampled() && !queue.offer(span)) {
      lost.incrementAndGet();
    }
  }

  @Override
  public boolean isEndRequired() {
    return true;
  }

  /// Returns the number of spans that were dropped.
  long lost() {
    return lost.get();
  }

  private void run() {
    List<SpanData> batch = new ArrayList<>();
    try {
      while (!closing || !queue.isEmpty()) {
        gather(batch);
        if (!batch.isEmpty()) {
          send(batch);
          batch.clear();
        }
      }
    } catch (InterruptedException e) {
      lost.addAndGet(batch.size() + queue.size());
    }
  }

  private void gather(List<SpanData> batch) throws InterruptedException {
    long deadline = System.nanoTime() + LINGER.toNanos();
    while (batch.size() < BATCH) {
      long left = closing ? 0 : deadline - System.nanoTime();
      Object next = queue.poll(Math.max(0, left), TimeUnit.NANOSECONDS);
      if (!(next instanceof ReadableSpan span)) {
        return;
      }
      batch.add(span.toSpanData());
    }
  }

  private void send(List<SpanData> batch) throws InterruptedException {
    CompletableResultCode sent = exporter.export(List.copyOf(batch));
    sent.join(timeout.plusSeconds(1).toNanos(), TimeUnit.NANOSECONDS);
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
    lastExportFailed = !sent.isSuccess();
    if (lastExportFailed) {
      lost.addAndGet(batch.size());
    }
    warn(lastExportFailed ? reason(sent.getFailureThrowable()) : "the export queue was full");
  }

  private void warn(String why) {
    long now = System.nanoTime();
    boolean warnedRecently = warnedAt != null && now - warnedAt < WARNING_INTERVAL.toNanos();
    if (lost.get() > 0 && !warnedRecently) {
      warnedAt = now;
      LOG.log(Level.WARNING, "{0} spans were lost in total: {1}", new Object[] {lost.get(), why});
    }
  }

  /// Describes a failed export. `why` is null if the collector did not respond.
  private static String reason(@Nullable Throwable why) {
    if (why instanceof HttpExportException export && export.getResponse() != null) {
      return "the collector returned status " + export.getResponse().getStatusCode();
    }
    Throwable cause = why == null || why.getCause() == null ? why : why.getCause();
    return "the collector can't be reached" + (cause == null ? "" : ": " + cause);
  }

  /// Waits up to `flushTimeout` for the remaining spans to be exported. Doesn't wait if the last
  /// export failed.
  @Override
  public void close() {
    closing = true;
    var _ = queue.offer(END);
    try {
      if (!lastExportFailed) {
        thread.join(flushTimeout);
      }
      thread.interrupt();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    exporter.shutdown();
  }

  @Override
  public CompletableResultCode shutdown() {
    return CompletableResultCode.ofSuccess();
  }
}
