package io.scheduleddb.consensus;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Peer;
import io.scheduleddb.api.store.Snapshots;
import io.scheduleddb.consensus.codec.PeerMessages;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.thirdparty.com.google.protobuf.UnknownFieldSet;
import org.jspecify.annotations.Nullable;

/// An in-process link that delivers messages directly, unless a test has cut the connection.
public final class DirectLink implements PeerLink {
  private final Map<String, Handler> handlers = new ConcurrentHashMap<>();
  private final Map<String, FileStateMachine> stores = new ConcurrentHashMap<>();

  /// The number of completed downloads.
  final AtomicInteger downloads = new AtomicInteger();

  final AtomicInteger unverifiedDownloads = new AtomicInteger();

  /// The number of attempted downloads.
  final AtomicInteger attempts = new AtomicInteger();

  /// How many more downloads are refused because the snapshot isn't ready.
  final AtomicInteger preparing = new AtomicInteger();

  /// Runs after the store is copied and before the download completes.
  volatile Runnable onTheWay = () -> {};

  /// The number of messages with commands that a frozen node has received.
  final AtomicInteger unanswered = new AtomicInteger();

  /// Those messages.
  final Queue<byte[]> held = new ConcurrentLinkedQueue<>();

  private final Set<String> frozen = ConcurrentHashMap.newKeySet();
  private final Set<String> cut = ConcurrentHashMap.newKeySet();
  private final Set<String> old = ConcurrentHashMap.newKeySet();

  void connect(String address, Handler handler) {
    handlers.put(address, handler);
  }

  /// Makes `address` serve copies of this store.
  void serve(String address, FileStateMachine stateMachine) {
    stores.put(address, stateMachine);
  }

  /// Makes `address` unreachable.
  void cut(String address) {
    cut.add(address);
  }

  /// Makes `address` accept commands without ever responding.
  void freeze(String address) {
    frozen.add(address);
  }

  void restore(String address) {
    cut.remove(address);
  }

  /// Makes the node at `address` act like a version that doesn't report its log format.
  void age(String address) {
    old.add(address);
  }

  private byte[] asked(Topic topic, byte[] message) {
    boolean omitsFormats =
        topic == Topic.PULSE && old.contains(PeerMessages.readPulse(message).address());
    return omitsFormats ? without(message, 12, 13) : message;
  }

  private byte[] responded(String address, Topic topic, byte[] response) {
    return topic == Topic.PULSE && old.contains(address) ? without(response, 9) : response;
  }

  private static byte[] without(byte[] message, int... fields) {
    try {
      UnknownFieldSet.Builder left = UnknownFieldSet.parseFrom(message).toBuilder();
      for (int field : fields) {
        left.clearField(field);
      }
      return left.build().toByteArray();
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException(e);
    }
  }

  @Override
  public CompletableFuture<byte[]> send(
      String address, Topic topic, byte[] message, Duration timeout) {
    Handler handler = handlers.get(address);
    if (handler == null || cut.contains(address)) {
      return CompletableFuture.failedFuture(
          new PeerLinkException(address + " is not there", false));
    }
    if (topic == Topic.PROPOSE && frozen.contains(address)) {
      unanswered.incrementAndGet();
      held.add(message);
      return new CompletableFuture<>();
    }
    return CompletableFuture.completedFuture(asked(topic, message))
        .thenComposeAsync(each -> handler.respond(topic, each), ForkJoinPool.commonPool())
        .thenApply(response -> responded(address, topic, response));
  }

  @Override
  public PeerStatus self(String address) {
    if (!handlers.containsKey(address) || cut.contains(address)) {
      throw new PeerLinkException(address + " is not there", false);
    }
    return new PeerStatus(
        new Peer(address.substring("http-".length()), "", address),
        "",
        null,
        Duration.ofSeconds(10),
        PeerStatus.Stage.FORMING,
        null,
        null,
        Set.of(),
        Instant.EPOCH,
        old.contains(address) ? LogFormat.FIRST : LogFormat.NEWEST,
        Set.of());
  }

  @Override
  public void join(String address, JoinRequest request, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void remove(String address, String id, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void lead(String address, @Nullable String id, Duration timeout) {
    throw new UnsupportedOperationException();
  }

  @Override
  public LogPosition download(String address, Path into) {
    FileStateMachine store = stores.get(address);
    attempts.incrementAndGet();
    if (store == null || cut.contains(address)) {
      throw new PeerLinkException(address + " is not there", false);
    }
    if (preparing.getAndDecrement() > 0) {
      throw new ProblemException(Snapshots.STILL_PREPARING);
    }
    LogPosition position = store.copyTo(into);
    downloads.incrementAndGet();
    onTheWay.run();
    return position;
  }

  @Override
  public LogPosition downloadUnverified(String address, Path into) {
    LogPosition position = download(address, into);
    unverifiedDownloads.incrementAndGet();
    return position;
  }

  @Override
  public void close() {}
}
