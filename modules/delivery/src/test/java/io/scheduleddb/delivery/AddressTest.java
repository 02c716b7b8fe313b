package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.delivery.connection.AddressOrder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/// Tests calls to hosts that have several addresses, or whose address changes.
class AddressTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";
  private static final long NOW = 5;

  private static InetAddress[] addresses(String... literals) {
    return Arrays.stream(literals).map(InetAddress::ofLiteral).toArray(InetAddress[]::new);
  }

  private static Attempt.Result call(HttpCallSender callSender, int port) throws Exception {
    return Calls.call(callSender, Calls.post("http://receiver:" + port + "/", "1", Calls.LONG));
  }

  /// Makes connections to `address` hang, by filling the backlog of a listener that never accepts.
  private static List<AutoCloseable> silent(String address, int port) throws Exception {
    List<AutoCloseable> open = new ArrayList<>();
    open.add(new ServerSocket(port, 1, InetAddress.ofLiteral(address)));
    for (int i = 0; i < 8; i++) {
      SocketChannel filler = SocketChannel.open();
      filler.configureBlocking(false);
      filler.connect(new InetSocketAddress(InetAddress.ofLiteral(address), port));
      open.add(filler);
    }
    return open;
  }

  /// Tried sequentially, the dead addresses would exceed the call's timeout.
  @Test
  @EnabledOnOs(OS.LINUX)
  @Tag("extended")
  void skipsDeadAddresses() throws Exception {
    List<AutoCloseable> open = new ArrayList<>();
    String[] all = {"127.0.0.2", "127.0.0.3", "127.0.0.4", "127.0.0.5", "127.0.0.6", "127.0.0.1"};
    try (RawReceiver receiver = RawReceiver.responding(OK);
        HttpCallSender callSender = new HttpCallSender(Calls.finding(host -> addresses(all)))) {
      for (String dead : List.of(all).subList(0, 5)) {
        open.addAll(silent(dead, receiver.port()));
      }
      Attempt.Result result = call(callSender, receiver.port());
      assertNull(result.errorType(), result.toString());
    } finally {
      for (AutoCloseable each : open) {
        each.close();
      }
    }
  }

  @Test
  void triesTheNextAddressWhenOneRefuses() throws Exception {
    try (RawReceiver receiver = RawReceiver.responding(OK);
        HttpCallSender callSender =
            new HttpCallSender(Calls.finding(host -> addresses("127.0.0.2", "::1", "127.0.0.1")))) {
      assertEquals(200, call(callSender, receiver.port()).httpStatus());
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void reportsThatAllAddressesRefusedTheConnection() throws Exception {
    try (SocketChannel deaf = SocketChannel.open();
        HttpCallSender callSender =
            new HttpCallSender(Calls.finding(host -> addresses("127.0.0.1", "127.0.0.2")))) {
      deaf.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      int port = deaf.socket().getLocalPort();
      String message = call(callSender, port).errorMessage();
      assertEquals("receiver:" + port + ": Connection refused", message);
    }
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void followsADnsChangeUnderLoad() throws Exception {
    AtomicReference<String> place = new AtomicReference<>("127.0.0.1");
    CallSenderOptions options =
        Calls.finding(host -> addresses(place.get()))
            .reusing(new CallSenderOptions.Reuse(Calls.LONG, Duration.ofMillis(200), 8, 8));
    try (RawReceiver before = RawReceiver.responding(OK);
        RawReceiver after =
            RawReceiver.on(
                new ServerSocket(before.port(), 9, InetAddress.ofLiteral("127.0.0.2")),
                (self, socket) -> {
                  self.readRequest(socket);
                  RawReceiver.send(socket, OK);
                });
        HttpCallSender callSender = new HttpCallSender(options)) {
      call(callSender, before.port());
      place.set("127.0.0.2");
      long begun = System.nanoTime();
      while (after.requests.isEmpty() && System.nanoTime() - begun < Calls.LONG.toNanos()) {
        call(callSender, before.port());
      }
      assertEquals(1, after.requests.size(), "calls that reached the new address in time");
      assertTrue(before.connections.get() <= 2, "connections " + before.connections);
    }
  }

  private static List<String> order(AddressOrder order, long now, String... literals) {
    return order.of(addresses(literals), 80, now).stream()
        .map(address -> address.getAddress().getHostAddress())
        .toList();
  }

  @Test
  void alternatesBetweenIpv4AndIpv6() {
    assertEquals(
        List.of("10.0.0.1", "2001:db8:0:0:0:0:0:1", "10.0.0.2", "10.0.0.3"),
        order(new AddressOrder(), NOW, "10.0.0.1", "10.0.0.2", "10.0.0.3", "2001:db8::1"));
  }

  @Test
  void triesDemotedAddressesLast() {
    AddressOrder order = new AddressOrder();
    String[] all = {"10.0.0.1", "10.0.0.2", "10.0.0.3"};
    order.demote(order.of(addresses("10.0.0.1"), 80, NOW), NOW);
    assertEquals(List.of("10.0.0.2", "10.0.0.3", "10.0.0.1"), order(order, NOW + 1, all));
    assertEquals(List.of("10.0.0.1"), order(order, NOW + 1, "10.0.0.1"));
    long later = NOW + Duration.ofMinutes(10).toNanos();
    assertEquals(List.of(all), order(order, later, all));
  }
}
