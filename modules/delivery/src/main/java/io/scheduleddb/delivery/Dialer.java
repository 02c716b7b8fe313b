package io.scheduleddb.delivery;

import io.scheduleddb.delivery.connection.AddressOrder;
import io.scheduleddb.delivery.connection.HandshakeException;
import io.scheduleddb.delivery.connection.HappyEyeballs;
import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.connection.OriginConnection;
import io.scheduleddb.delivery.connection.Resolver;
import io.scheduleddb.delivery.connection.TlsClient;
import io.scheduleddb.delivery.egress.BlockedTargetException;
import io.scheduleddb.delivery.egress.EgressProxies;
import io.scheduleddb.delivery.egress.EgressRules;
import io.scheduleddb.delivery.egress.ProxyServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;

/// Opens connections. Thread-safe. It has no timeout: the caller's deadline interrupts the thread.
final class Dialer {
  /// How long a proxied call waits for a local lookup of a name that only the proxy may know.
  private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(1);

  private final Resolver resolver;
  private final AddressOrder order = new AddressOrder();
  private final TlsClient tls;
  private final EgressRules rules;
  private final EgressProxies proxies;
  private final Connector connector;

  /// Connects to one of several addresses.
  @FunctionalInterface
  interface Connector {
    HappyEyeballs.Winner connect(List<InetSocketAddress> addresses)
        throws IOException, InterruptedException;
  }

  Dialer(
      Resolver resolver,
      SSLContext tls,
      EgressRules rules,
      EgressProxies proxies,
      Connector connector) {
    this.resolver = resolver;
    this.tls = new TlsClient(tls);
    this.rules = rules;
    this.proxies = proxies;
    this.connector = connector;
  }

  /// Connects to the first address of `origin` that accepts, and performs the TLS handshake if
  /// needed. Throws [BlockedTargetException], [java.net.UnknownHostException], [HandshakeException]
  /// or another I/O error.
  OriginConnection open(Origin origin) throws IOException, InterruptedException {
    try {
      return open(origin, true);
    } catch (HandshakeException e) {
      if (TlsClient.isOrdinary(origin.host())) {
        throw e;
      }
      // Java servers reject a server name with an underscore, so retry without SNI.
      return open(origin, false);
    }
  }

  /// @param named whether to send the server name (SNI)
  private OriginConnection open(Origin origin, boolean named)
      throws IOException, InterruptedException {
    SocketChannel channel = connect(origin);
    try {
      Socket socket =
          origin.tls() ? tls.handshake(origin, channel.socket(), named) : channel.socket();
      return new OriginConnection(origin, channel, socket, System.nanoTime());
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private SocketChannel connect(Origin origin) throws IOException, InterruptedException {
    ProxyServer proxy = proxies.of(origin.tls(), origin.host(), origin.port());
    if (proxy == null) {
      List<InetSocketAddress> all = addresses(origin.host(), origin.port());
      return connect(rules.permitted(origin.host(), all));
    }
    requirePermitted(origin);
    SocketChannel channel = connect(addresses(proxy));
    try {
      if (origin.tls()) {
        proxy.tunnel(origin.toString(), channel.socket());
      }
      return channel;
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  /// Checks every locally resolvable address, because the proxy may connect to any of them.
  private void requirePermitted(Origin origin) throws InterruptedException {
    try {
      for (InetAddress address : resolver.addresses(origin.host(), LOOKUP_TIMEOUT)) {
        rules.permitted(origin.host(), List.of(new InetSocketAddress(address, origin.port())));
      }
    } catch (UnknownHostException e) {
      String rejectionReason = rules.rejectionReason(origin.host(), origin.port());
      if (rejectionReason != null) {
        throw new BlockedTargetException(rejectionReason);
      }
    }
  }

  private List<InetSocketAddress> addresses(ProxyServer proxy)
      throws IOException, InterruptedException {
    try {
      return addresses(proxy.host(), proxy.port());
    } catch (UnknownHostException e) {
      throw new IOException("the proxy " + proxy + " has no address", e);
    }
  }

  private List<InetSocketAddress> addresses(String host, int port)
      throws IOException, InterruptedException {
    return order.of(resolver.addresses(host), port, System.nanoTime());
  }

  private SocketChannel connect(List<InetSocketAddress> addresses)
      throws IOException, InterruptedException {
    HappyEyeballs.Winner winner = connector.connect(addresses);
    if (!winner.slower().isEmpty()) {
      order.demote(winner.slower(), System.nanoTime());
    }
    return winner.channel();
  }
}
