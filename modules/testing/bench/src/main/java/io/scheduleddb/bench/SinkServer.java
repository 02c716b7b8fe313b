package io.scheduleddb.bench;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Iterator;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// A single-threaded receiver that responds with 200 and records when each job arrived. Jobs are
/// named `b0`, `b1` and so on. Read the records only after [#arrivals] has reached the expected
/// count.
final class SinkServer implements AutoCloseable {
  private static final byte[] LENGTH = ascii("content-length:");
  private static final byte[] JOB = ascii("{\"job_id\":\"b");
  private static final byte[] OK = ascii("HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n");
  private static final int REQUEST_LIMIT = 8192;
  private static final int BACKLOG = 4096;
  private static final Duration LATE_CALL_TIMEOUT = Duration.ofSeconds(60);

  private final Selector selector = Selector.open();
  private final ServerSocketChannel server = ServerSocketChannel.open();
  private final ByteBuffer ok = ByteBuffer.allocateDirect(OK.length).put(OK).flip();
  private final long[] firstMicros;
  private final int[] times;
  private final Thread thread;
  private int count;

  /// The first job to record, or a negative value while recording is off.
  private volatile int first;

  /// The number of jobs, after which the job numbers wrap around.
  private volatile int jobs = Integer.MAX_VALUE;

  /// A volatile copy of [#count]. Writing it makes the recorded calls visible to other threads.
  private volatile int arrivals;

  private volatile boolean closing;

  /// Creates a sink that records the first `jobs` jobs.
  SinkServer(int jobs) throws IOException {
    firstMicros = new long[jobs];
    times = new int[jobs];
    server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
    server.configureBlocking(false);
    server.register(selector, SelectionKey.OP_ACCEPT);
    thread = Thread.ofPlatform().name("sink").daemon().start(this::run);
  }

  /// Turns recording off until [#watch] is called.
  SinkServer idle() {
    first = -1;
    return this;
  }

  /// Starts recording at job `first`, which is recorded as job 0.
  ///
  /// @param jobs the number of jobs, after which the job numbers wrap around
  void watch(int first, int jobs) {
    this.jobs = jobs;
    this.first = first;
  }

  int port() {
    return server.socket().getLocalPort();
  }

  String url() {
    return "http://127.0.0.1:" + port() + "/";
  }

  /// Returns the number of recorded calls.
  int arrivals() {
    return arrivals;
  }

  /// Returns when `job` first arrived, in epoch microseconds, or 0 if it hasn't.
  long micros(int job) {
    return firstMicros[job];
  }

  /// Returns how often `job` arrived.
  int times(int job) {
    return times[job];
  }

  /// Waits until `jobs` calls have arrived or a minute has passed since `lastDue`. Then waits a
  /// little longer, to catch duplicate calls.
  void await(int jobs, Instant lastDue) throws InterruptedException {
    Instant deadline = lastDue.plus(LATE_CALL_TIMEOUT);
    CountDownLatch tick = new CountDownLatch(1);
    while (arrivals() < jobs && Instant.now().isBefore(deadline)) {
      tick.await(20, TimeUnit.MILLISECONDS);
    }
    tick.await(500, TimeUnit.MILLISECONDS);
  }

  /// Returns the current time in epoch microseconds.
  static long nowMicros() {
    Instant now = Instant.now();
    return now.getEpochSecond() * 1_000_000 + now.getNano() / 1000;
  }

  private void run() {
    try (selector;
        server) {
      while (!closing) {
        selector.select();
        Iterator<SelectionKey> keys = selector.selectedKeys().iterator();
        while (keys.hasNext()) {
          serve(keys.next());
          keys.remove();
        }
      }
    } catch (IOException e) {
      throw new java.io.UncheckedIOException(e);
    }
  }

  private void serve(SelectionKey key) throws IOException {
    if (key.isAcceptable()) {
      for (SocketChannel channel = server.accept(); channel != null; channel = server.accept()) {
        channel.configureBlocking(false);
        channel.register(selector, SelectionKey.OP_READ, ByteBuffer.allocate(REQUEST_LIMIT));
      }
      return;
    }
    SocketChannel channel = (SocketChannel) key.channel();
    ByteBuffer buffer = (ByteBuffer) key.attachment();
    if (!receive(channel, buffer)) {
      channel.close();
      return;
    }
    respondToAll(channel, buffer);
  }

  private static boolean receive(SocketChannel channel, ByteBuffer buffer) {
    try {
      return channel.read(buffer) > 0;
    } catch (IOException e) {
      return false;
    }
  }

  private void respondToAll(SocketChannel channel, ByteBuffer buffer) throws IOException {
    long now = nowMicros();
    int start = 0;
    while (true) {
      int body = ByteSearch.headEnd(buffer, start);
      int length = body < 0 ? -1 : ByteSearch.value(buffer, start, body, LENGTH);
      int end = length < 0 ? body : body + ByteSearch.number(buffer, length);
      if (body < 0 || end > buffer.position()) {
        break;
      }
      recordCall(ByteSearch.number(buffer, body + JOB.length), now);
      channel.write(ok.duplicate());
      start = end;
    }
    buffer.limit(buffer.position()).position(start);
    buffer.compact();
  }

  private void recordCall(int called, long micros) {
    int from = first;
    int job = called - from + (called < from ? jobs : 0);
    if (from < 0 || job >= times.length) {
      return;
    }
    if (times[job]++ == 0) {
      firstMicros[job] = micros;
    }
    arrivals = ++count;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  @Override
  public void close() {
    closing = true;
    selector.wakeup();
    try {
      thread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
