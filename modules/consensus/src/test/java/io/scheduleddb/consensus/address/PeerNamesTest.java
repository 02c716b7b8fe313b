package io.scheduleddb.consensus.address;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.apache.ratis.thirdparty.io.grpc.ManagedChannel;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyChannelBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class PeerNamesTest {
  /// Resolves on every machine, and no other test uses this capitalization.
  private static final String HOST = "LocalHost";

  private final PeerNames names = PeerNames.registered();

  private static InetAddress ip(int last) {
    return InetAddress.ofLiteral("127.0.0." + last);
  }

  private static ServerSocket listen(int last, int port) throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.bind(new InetSocketAddress(ip(last), port));
    return socket;
  }

  @Test
  void aChannelFollowsAnAnnouncedAddress() throws Exception {
    try (ServerSocket first = listen(2, 0);
        ServerSocket second = listen(3, first.getLocalPort())) {
      names.tell(HOST, ip(2));
      ManagedChannel channel =
          NettyChannelBuilder.forTarget(HOST + ":" + first.getLocalPort()).usePlaintext().build();
      try {
        var _ = channel.getState(true);
        try (Socket before = first.accept()) {
          assertEquals(ip(2), before.getLocalAddress());
          // The server never speaks HTTP/2, so the channel is still connecting.
          names.tell(HOST, ip(3));
          second.accept().close();
        }
      } finally {
        var _ = channel.shutdownNow();
      }
    }
  }

  @Test
  void aNameResolvesToTheLastAnnouncedAddress() {
    names.tell(HOST, ip(4));
    assertEquals("127.0.0.4:7000", names.located(HOST + ":7000"));
    assertEquals("n9:7000", names.located("n9:7000"));
    for (String other : new String[] {HOST, HOST + ":", HOST + ":http", ":7000", ""}) {
      assertEquals(other, names.located(other));
    }
    names.tell(HOST, InetAddress.ofLiteral("::1"));
    assertEquals("[0:0:0:0:0:0:0:1]:7000", names.located(HOST + ":7000"));
  }

  @Test
  void distinguishesIpAddressesFromNames() {
    assertEquals(new NodeAddress("[::1]", 80), NodeAddress.of("[::1]:80"));
    assertEquals(true, NodeAddress.of("[::1]:80").isLiteral());
    assertEquals(true, NodeAddress.of("127.0.0.1:80").isLiteral());
    assertEquals(false, NodeAddress.of("1a.example:80").isLiteral());
    assertThrows(IllegalArgumentException.class, () -> NodeAddress.of("n1"));
  }
}
