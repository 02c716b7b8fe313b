package io.scheduleddb.delivery.connection;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Orders the addresses of a host. It starts from the DNS order and alternates IPv4 and IPv6. An
/// address is *demoted*, or moved to the end, if an address that was tried after it recently
/// connected first. A dead address thus delays one call instead of every call, and the healthy ones
/// still share the load. Thread-safe.
public final class AddressOrder {
  /// How long an address stays demoted.
  private static final Duration DEMOTION_TIME = Duration.ofMinutes(10);

  /// The map is cleared when it reaches this size.
  private static final int MAX_DEMOTED = 1000;

  /// When each address was demoted, by [System#nanoTime].
  private final Map<InetSocketAddress, Long> demoted = new HashMap<>();

  /// Returns `addresses` with `port`, in the order in which to try them.
  public synchronized List<InetSocketAddress> of(InetAddress[] addresses, int port, long nowNanos) {
    List<InetSocketAddress> order = new ArrayList<>(addresses.length);
    for (InetAddress address : addresses) {
      order.add(new InetSocketAddress(address, port));
    }
    if (addresses.length == 1) {
      return order;
    }
    order = interleaved(order);
    if (!demoted.isEmpty()) {
      demoted.values().removeIf(at -> nowNanos - at >= DEMOTION_TIME.toNanos());
      List<InetSocketAddress> last = order.stream().filter(demoted::containsKey).toList();
      order.removeAll(last);
      order.addAll(last);
    }
    return order;
  }

  /// Records that another address accepted a connection before these did.
  public synchronized void demote(List<InetSocketAddress> addresses, long nowNanos) {
    if (demoted.size() >= MAX_DEMOTED) {
      demoted.clear();
    }
    addresses.forEach(address -> demoted.put(address, nowNanos));
  }

  private static List<InetSocketAddress> interleaved(List<InetSocketAddress> addresses) {
    Deque<InetSocketAddress> one = new ArrayDeque<>();
    Deque<InetSocketAddress> other = new ArrayDeque<>();
    Class<?> family = addresses.getFirst().getAddress().getClass();
    for (InetSocketAddress address : addresses) {
      (family.isInstance(address.getAddress()) ? one : other).add(address);
    }
    List<InetSocketAddress> order = new ArrayList<>(addresses.size());
    while (order.size() < addresses.size()) {
      if (!one.isEmpty()) {
        order.add(one.remove());
      }
      if (!other.isEmpty()) {
        order.add(other.remove());
      }
    }
    return order;
  }
}
