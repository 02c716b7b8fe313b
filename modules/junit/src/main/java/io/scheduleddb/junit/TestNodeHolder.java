package io.scheduleddb.junit;

import io.scheduleddb.client.PayloadCodec;
import io.scheduleddb.client.ScheduledDbClient;
import java.net.URI;
import java.time.Instant;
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

  /** The parked nodes of all extensions, oldest first. */
  private static final Deque<TestNodeHolder> PARKED = new ArrayDeque<>();

  private final @Nullable Instant start;
  private final List<String> flags;
  private final PayloadCodec codec;
  private volatile @Nullable Running running;
  private int lastPort;

  record Running(NodeProcess node, ScheduledDbClient client, CallReceiver receiver) {}

  TestNodeHolder(@Nullable Instant start, List<String> flags, PayloadCodec codec) {
    this.start = start;
    this.flags = flags;
    this.codec = codec;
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
      NodeProcess node = launch();
      ScheduledDbClient client = ScheduledDbClient.builder(node.url()).payloadCodec(codec).build();
      current = new Running(node, client, new CallReceiver());
      running = current;
    }
    return current;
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
    lastPort = current == null ? 0 : URI.create(current.node.url()).getPort();
    close();
  }

  void close() {
    Running current = running;
    running = null;
    if (current != null) {
      current.node.close();
      current.receiver.close();
    }
  }
}
