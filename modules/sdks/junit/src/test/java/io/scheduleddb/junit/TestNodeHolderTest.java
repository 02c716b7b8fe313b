package io.scheduleddb.junit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.ScheduledDbClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TestNodeHolderTest {
  @Test
  void aMissingTestNodeNamesTheCommandThatStartsOne() throws IOException {
    var receiver = new CallReceiver(null);
    try (var reserved = new Socket()) {
      reserved.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      String url = "http://127.0.0.1:" + reserved.getLocalPort();
      var client = ScheduledDbClient.builder(url).timeLimit(Duration.ofMillis(100)).build();
      var node = new TestNodeHolder.Running(null, url, null, client, receiver);

      String message = assertThrows(IllegalStateException.class, node::reset).getMessage();
      assertTrue(message.endsWith("start one with scheduled-db dev"), message);
    } finally {
      receiver.close();
    }
  }
}
