package io.scheduleddb.delivery;

import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.api.proxy.ProxyServer;
import io.scheduleddb.delivery.connection.AddressOrder;
import io.scheduleddb.delivery.connection.HandshakeException;
import io.scheduleddb.delivery.connection.HappyEyeballs;
import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.connection.OriginConnection;
import io.scheduleddb.delivery.connection.Resolver;
import io.scheduleddb.delivery.connection.TlsClient;
import io.scheduleddb.delivery.egress.BlockedTargetException;
import io.scheduleddb.delivery.egress.EgressRules;
import io.scheduleddb.delivery.egress.ProxyTunnel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnknownHostException;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.jspecify.annotations.Nullable;

/// Opens connections. Thread-safe. It has no timeout: the caller's deadline interrupts the thread.
final class Dialer {
  /// How long a call through a proxy waits for the local DNS lookup. It is short, because the name
  /// may be one that only the proxy can resolve.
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

  /// @param sendServerName whether to send the server name (SNI)
  private OriginConnection open(Origin origin, boolean sendServerName)
      throws IOException, InterruptedException {
    ProxyServer proxy = proxies.of(origin.tls(), origin.host(), origin.port());
    SocketChannel channel = connect(origin, proxy);
    try {
      Socket plain = proxy == null ? channel.socket() : through(proxy, origin, channel.socket());
      Socket socket = origin.tls() ? tls.handshake(origin, plain, sendServerName) : plain;
      return new OriginConnection(origin, channel, socket, System.nanoTime());
    } catch (IOException | RuntimeException e) {
      channel.close();
      throw e;
    }
  }

  private SocketChannel connect(Origin origin, @Nullable ProxyServer proxy)
      throws IOException, InterruptedException {
    if (proxy == null) {
      List<InetSocketAddress> all = addresses(origin.host(), origin.port());
      return connect(rules.permitted(origin.host(), all));
    }
    requirePermitted(origin);
    return connect(addresses(proxy));
  }

  /// Returns the socket on which to talk to `origin`, given a connection to its proxy.
  private Socket through(ProxyServer proxy, Origin origin, Socket connection) throws IOException {
    Socket socket = connection;
    if (proxy.protocol() == ProxyServer.Protocol.HTTPS) {
      try {
        Origin address = new Origin(true, proxy.host(), proxy.port());
        socket = tls.handshake(address, connection, true);
      } catch (HandshakeException e) {
        throw new SSLException("the proxy " + proxy + ": " + e.getMessage(), e);
      }
    }
    if (proxy.tunnels(origin.tls())) {
      ProxyTunnel.open(proxy, origin.host(), origin.port(), socket);
    }
    return socket;
  }

  /// Checks the egress rules against every address that the host resolves to on this node, because
  /// the proxy may connect to any of them.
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
