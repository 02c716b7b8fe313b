package io.scheduleddb.consensus.address;

import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.apache.ratis.thirdparty.io.grpc.EquivalentAddressGroup;
import org.apache.ratis.thirdparty.io.grpc.NameResolver;
import org.apache.ratis.thirdparty.io.grpc.Status;
import org.apache.ratis.thirdparty.io.grpc.StatusOr;
import org.jspecify.annotations.Nullable;

/// Supplies one gRPC channel with the address of its target node, and notifies the channel whenever
/// that address changes. The channel then drops its connection to the old address, even if the
/// connection is still being established, and sends waiting messages to the new address. The name
/// is resolved once a second on a virtual thread. The JVM caches names for longer than that, so few
/// lookups reach a DNS server.
final class PeerNameResolver extends NameResolver {
  private static final Duration LOOKUP_INTERVAL = Duration.ofSeconds(1);

  private final PeerNames names;
  private final NodeAddress address;
  private final Args args;
  private final Consumer<PeerNameResolver> onShutdown;
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  /// @param onShutdown called when the channel no longer needs this resolver
  PeerNameResolver(
      PeerNames names, NodeAddress address, Args args, Consumer<PeerNameResolver> onShutdown) {
    this.names = names;
    this.address = address;
    this.args = args;
    this.onShutdown = onShutdown;
  }

  @Override
  public String getServiceAuthority() {
    return address.toString();
  }

  @Override
  public void start(Listener2 listener) {
    thread = Thread.ofVirtual().name("find " + address).start(() -> run(listener));
  }

  private void run(Listener2 listener) {
    Set<InetSocketAddress> known = Set.of();
    while (!closed) {
      try {
        Set<InetSocketAddress> now = names.lookUp(address);
        if (!now.equals(known)) {
          known = now;
          List<EquivalentAddressGroup> all = now.stream().map(EquivalentAddressGroup::new).toList();
          publish(listener, StatusOr.fromValue(all));
        }
      } catch (UnknownHostException e) {
        // Keep the last known address, which is probably still valid.
        if (known.isEmpty()) {
          String description = "cannot resolve " + address;
          publish(listener, StatusOr.fromStatus(Status.UNAVAILABLE.withDescription(description)));
        }
      }
      LockSupport.parkNanos(this, LOOKUP_INTERVAL.toNanos());
    }
  }

  private void publish(Listener2 listener, StatusOr<List<EquivalentAddressGroup>> found) {
    ResolutionResult result = ResolutionResult.newBuilder().setAddressesOrError(found).build();
    args.getSynchronizationContext()
        .execute(() -> {
          if (!closed) {
            // Ignore the returned status, because the channel is notified again after the next
            // change.
            var _ = listener.onResult2(result);
          }
        });
  }

  /// Resolves immediately.
  @Override
  public void refresh() {
    LockSupport.unpark(thread);
  }

  @Override
  public void shutdown() {
    closed = true;
    onShutdown.accept(this);
    refresh();
  }
}
