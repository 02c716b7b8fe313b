package io.scheduleddb.consensus;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.consensus.address.PeerNames;
import java.net.InetAddress;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;

class LocatedLinkTest {
  private static final Duration WAIT_TIMEOUT = Duration.ofMinutes(1);
  private static final byte[] HERE = {1};

  @Test
  void contactsAMovedNodeAtItsNewAddress() {
    DirectLink network = new DirectLink();
    network.connect("127.0.0.7:8080", (_, _) -> CompletableFuture.completedFuture(HERE));
    try (LocatedLink link = new LocatedLink(network)) {
      assertThrows(CompletionException.class, () -> ask(link));
      PeerNames.registered().tell("moved.test", InetAddress.ofLiteral("127.0.0.7"));
      assertArrayEquals(HERE, ask(link));
    }
  }

  private static byte[] ask(PeerLink link) {
    return link.send("moved.test:8080", PeerLink.Topic.READ, new byte[0], WAIT_TIMEOUT).join();
  }
}
