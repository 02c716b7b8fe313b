package io.scheduleddb.consensus.address;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.cluster.PeerLink;
import io.scheduleddb.api.cluster.PeerLinkException;
import io.scheduleddb.api.cluster.PeerStatus;
import io.scheduleddb.api.log.Peer;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class StaleAddressCheckTest {
  private static final NodeAddress NAME = NodeAddress.of("localhost:8080");
  private static final InetAddress ANNOUNCED = InetAddress.ofLiteral("127.0.0.9");
  private static final Peer OLD = new Peer("n1~old", "localhost:7000", NAME.toString());
  private static final Peer REPLACEMENT = new Peer("n1~new", "localhost:7000", NAME.toString());
  private static final Peer STRANGER = new Peer("n2~a", "n2:7000", "n2:8080");

  private final Map<String, Peer> peers = new HashMap<>();

  private PeerStatus self(String address) {
    Peer peer = peers.get(address);
    if (peer == null) {
      throw new PeerLinkException(address + " can't be reached", false);
    }
    return new PeerStatus(
        peer,
        "",
        null,
        Duration.ofSeconds(10),
        PeerStatus.Stage.FORMING,
        null,
        null,
        Set.of(),
        Instant.EPOCH,
        18,
        Set.of());
  }

  private boolean isStale() {
    PeerLink link =
        (PeerLink)
            Proxy.newProxyInstance(
                PeerLink.class.getClassLoader(),
                new Class<?>[] {PeerLink.class},
                (_, _, arguments) -> self((String) arguments[0]));
    return new StaleAddressCheck(link).isStale(OLD.id(), NAME, ANNOUNCED);
  }

  private void inDns(Peer peer) throws UnknownHostException {
    peers.put(NAME.at(InetAddress.getByName(NAME.host())).toString(), peer);
  }

  @Test
  void anAddressIsStaleOnceDnsLeadsToTheReplacement() throws UnknownHostException {
    inDns(REPLACEMENT);
    assertTrue(isStale());
    peers.put(NAME.at(ANNOUNCED).toString(), STRANGER);
    assertTrue(isStale(), "another pod has the old address");
  }

  @Test
  void anAddressIsKeptWhileDnsIsNoBetter() throws UnknownHostException {
    assertFalse(isStale());
    inDns(STRANGER);
    assertFalse(isStale());
    inDns(REPLACEMENT);
    peers.put(NAME.at(ANNOUNCED).toString(), OLD);
    assertFalse(isStale());
  }
}
