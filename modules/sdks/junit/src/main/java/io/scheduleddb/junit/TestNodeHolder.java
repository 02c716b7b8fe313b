package io.scheduleddb.junit;

import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.NoAnswerException;
import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.ScheduledDbClient;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Starts and stops the node and the receiver of one extension.
 *
 * <p>An application that was given the node's URL can outlive a test class, as a cached Spring
 * context does. Such a node is therefore parked after the class instead of being stopped. Only the
 * most recently used nodes stay parked; an older one is stopped, and restarts on the same port. A
 * parked node exits with the JVM.
 */
final class TestNodeHolder {
  private static final int MAX_PARKED = 3;

  /** A slow reset must not be repeated, because the second would hit the test that has begun. */
  private static final Duration RESET_TIME_LIMIT = Duration.ofMinutes(3);

  /** The parked nodes of all extensions, oldest first. */
  private static final Deque<TestNodeHolder> PARKED = new ArrayDeque<>();

  private final @Nullable Instant start;
  private final List<String> flags;
  private final PayloadCodec codec;
  private final TestNodeLocation location;
  private volatile @Nullable Running running;
  private int lastPort;

  /**
   * A node that is in use.
   *
   * @param process null if the node was already running
   * @param start the time after a reset, or null for the node's initial time
   */
  record Running(
      @Nullable NodeProcess process,
      String url,
      @Nullable Instant start,
      ScheduledDbClient client,
      CallReceiver receiver) {
    void reset() {
      ApiRequest request = ApiRequest.post("/test/reset").repeatable();
      if (process != null) {
        request.timeLimit(RESET_TIME_LIMIT);
      }
      try {
        client.send(start == null ? request : request.field("now", start.toString()));
      } catch (NoAnswerException e) {
        if (process != null) {
          throw e;
        }
        throw new IllegalStateException(
            "no test node answers at " + url + "; start one with scheduled-db dev", e);
      } catch (ApiException e) {
        if (e.status() == 404 || e.status() == 401) {
          throw new IllegalStateException(
              url + " is not a test node; start one with scheduled-db dev", e);
        }
        throw e;
      }
      receiver.reset();
    }
  }

  TestNodeHolder(
      @Nullable Instant start, List<String> flags, PayloadCodec codec, TestNodeLocation location) {
    this.start = start;
    this.flags = flags;
    this.codec = codec;
    this.location = location;
  }

  @Nullable Running running() {
    return running;
  }

  /** Returns the node, after starting it if necessary. */
  Running open() {
    synchronized (PARKED) {
      PARKED.remove(this);
    }
    Running current = running;
    if (current == null) {
      String url = location.url().get();
      if (url == null) {
        NodeProcess process = launch();
        current = attach(process, process.url(), null);
      } else {
        current = connect(url);
      }
      running = current;
    }
    return current;
  }

  private Running attach(@Nullable NodeProcess process, String url, @Nullable Instant now) {
    ScheduledDbClient client = ScheduledDbClient.builder(url).payloadCodec(codec).build();
    return new Running(process, url, now, client, new CallReceiver(location.receiverHost()));
  }

  private Running connect(String url) {
    if (!flags.isEmpty()) {
      throw new IllegalStateException(
          "withSetting can't change the running node at %s; pass %s to scheduled-db dev instead"
              .formatted(url, flags.get(0).split("=", 2)[0]));
    }
    Running connected =
        attach(null, url, start == null ? Instant.now().truncatedTo(ChronoUnit.SECONDS) : start);
    try {
      connected.reset();
      return connected;
    } catch (RuntimeException e) {
      connected.receiver.close();
      throw e;
    }
  }

  private NodeProcess launch() {
    if (lastPort != 0) {
      List<String> withPort = new ArrayList<>(flags);
      withPort.add("--port=" + lastPort);
      try {
        return NodeProcess.start(ProgramFinder.find(), start, withPort);
      } catch (IllegalStateException portIsTaken) {
        // Any port is good enough for a test that has no cached application.
      }
    }
    return NodeProcess.start(ProgramFinder.find(), start, flags);
  }

  void park() {
    synchronized (PARKED) {
      PARKED.add(this);
      if (PARKED.size() > MAX_PARKED) {
        PARKED.remove().evict();
      }
    }
  }

  private void evict() {
    Running current = running;
    lastPort = current == null ? 0 : URI.create(current.url).getPort();
    close();
  }

  void close() {
    Running current = running;
    running = null;
    if (current != null) {
      if (current.process != null) {
        current.process.close();
      }
      current.receiver.close();
    }
  }
}
