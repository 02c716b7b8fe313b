package io.scheduleddb.web;

import io.scheduleddb.api.cluster.ClusterService;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.BackupLabel;
import io.scheduleddb.api.store.Snapshots;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/// A cluster that records the requests that it receives.
public final class StubCluster implements ClusterService, Snapshots {
  public static final UUID ID = UUID.fromString("0198c0de-0000-7000-8000-000000000001");

  public final List<String> asked = new ArrayList<>();
  public volatile @Nullable String waitingFor;
  public volatile @Nullable RuntimeException refusal;
  public volatile byte[] snapshot = new byte[0];
  public final AtomicInteger openedCopies = new AtomicInteger();

  /// Gains a permit for each copy that is closed.
  private final Semaphore closed = new Semaphore(0);

  /// Waits until the server closes a copy, which may happen after the client has read its last
  /// byte. Fails after 30 seconds.
  public void awaitClosedCopy(String path) throws InterruptedException {
    if (!closed.tryAcquire(30, TimeUnit.SECONDS)) {
      throw new AssertionError("timed out waiting until the copy for " + path + " is closed");
    }
  }

  @Override
  public PeerStatus self() {
    return new PeerStatus(
        new Peer("n1~a", "n1:7000", "n1:8080"),
        "test",
        ID,
        Duration.ofSeconds(10),
        PeerStatus.Stage.MEMBER,
        null,
        "n2:8080",
        Set.of("n2~b", "n1~a"),
        Instant.parse("2026-06-01T12:00:00.123Z"),
        3,
        Set.of());
  }

  @Override
  public @Nullable String waitingFor() {
    return waitingFor;
  }

  private void note(String what) {
    RuntimeException thrown = refusal;
    if (thrown != null) {
      throw thrown;
    }
    asked.add(what);
  }

  @Override
  public void join(PeerLink.JoinRequest request) {
    note("join " + request);
  }

  @Override
  public void remove(String id) {
    note("remove " + id);
  }

  @Override
  public void lead(@Nullable String id) {
    note("lead " + id);
  }

  @Override
  public void check() {
    note("check");
  }

  public CompletableFuture<byte[]> respond(PeerLink.Topic topic, byte[] message) {
    RuntimeException thrown = refusal;
    if (thrown != null) {
      return CompletableFuture.failedFuture(thrown);
    }
    byte[] response = message.clone();
    for (int i = 0; i < response.length; i++) {
      response[i] += (byte) (topic.ordinal() + 1);
    }
    return CompletableFuture.completedFuture(response);
  }

  @Override
  public Copy backup(BackupLabel label) {
    note("backup " + label);
    return open();
  }

  @Override
  public Copy open() {
    byte[] bytes = snapshot;
    openedCopies.incrementAndGet();
    return new Copy() {
      @Override
      public long size() {
        return bytes.length;
      }

      @Override
      public void writeTo(OutputStream out) throws IOException {
        out.write(bytes);
      }

      @Override
      public LogPosition position() {
        return new LogPosition(3, 4711);
      }

      @Override
      public String sha256() {
        return "00ff";
      }

      @Override
      public void close() {
        closed.release();
      }
    };
  }
}
