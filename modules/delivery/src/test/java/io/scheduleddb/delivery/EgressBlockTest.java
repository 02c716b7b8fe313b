package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.delivery.connection.Origin;
import io.scheduleddb.delivery.connection.Resolver;
import io.scheduleddb.delivery.egress.BlockedTargetException;
import io.scheduleddb.delivery.egress.EgressRules;
import io.scheduleddb.delivery.egress.EgressRules.Preset;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

/// Tests blocked receivers. No blocked address is contacted: the connector only records addresses,
/// and the only real receiver is local.
class EgressBlockTest {
  private static final InetAddress METADATA = InetAddress.ofLiteral("169.254.169.254");

  private static Dialer dialer(
      EgressProxies proxies, List<InetSocketAddress> dialled, InetAddress... addresses)
      throws Exception {
    Resolver resolver = new Resolver(_ -> addresses, 1);
    return new Dialer(
        resolver,
        SSLContext.getDefault(),
        EgressRules.OPEN,
        proxies,
        asked -> {
          dialled.addAll(asked);
          throw new IOException("nobody is called here");
        });
  }

  @Test
  void onlyAddressesThatMayBeCalledAreDialled() throws Exception {
    List<InetSocketAddress> dialled = new ArrayList<>();
    InetAddress open = InetAddress.ofLiteral("192.0.2.1");
    Dialer mixed = dialer(EgressProxies.NONE, dialled, METADATA, open);
    assertThrows(IOException.class, () -> mixed.open(new Origin(false, "a.test", 80)));
    assertEquals(List.of(new InetSocketAddress(open, 80)), dialled);
    dialled.clear();
    Dialer closed = dialer(EgressProxies.NONE, dialled, METADATA);
    var blocked =
        assertThrows(
            BlockedTargetException.class, () -> closed.open(new Origin(false, "a.test", 80)));
    assertTrue(String.valueOf(blocked.getMessage()).contains("metadata"));
    assertEquals(List.of(), dialled);
  }

  @Test
  void aNameWithABlockedAddressIsNotSentToTheProxy() throws Exception {
    List<InetSocketAddress> dialled = new ArrayList<>();
    InetAddress open = InetAddress.ofLiteral("192.0.2.1");
    Dialer mixed = dialer(EgressProxies.of("http://proxy.test:3128"), dialled, open, METADATA);
    assertThrows(BlockedTargetException.class, () -> mixed.open(new Origin(false, "a.test", 80)));
    assertEquals(List.of(), dialled);
  }

  @Test
  void aBlockedCallReportsTheReason() throws Exception {
    CallSenderOptions options = Calls.options();
    EgressRules rules = EgressRules.of(Preset.OPEN, "", "127.0.0.0/8");
    try (RawReceiver receiver = RawReceiver.responding("HTTP/1.1 204 No Content\r\n\r\n");
        HttpCallSender callSender =
            new HttpCallSender(options.over(options.network().ruledBy(rules)))) {
      String url = "http://127.0.0.1:" + receiver.port() + "/";
      Attempt.Result result = Calls.call(callSender, Calls.post(url, "1", Calls.LONG));
      assertEquals(ErrorType.BLOCKED, result.errorType());
      assertEquals(
          "127.0.0.1:%d: 127.0.0.1 isn't allowed: EGRESS_DENY has 127.0.0.0/8"
              .formatted(receiver.port()),
          result.errorMessage());
    }
  }

  @Test
  void aNewJobIsCheckedAgainstTheAddressesOfItsReceiver() {
    InetAddress inside = InetAddress.ofLiteral("10.0.0.1");
    try (Resolver resolver = new Resolver(_ -> new InetAddress[] {inside}, 1);
        Resolver nowhere =
            new Resolver(
                host -> {
                  throw new UnknownHostException(host);
                },
                1)) {
      EgressRules rules = EgressRules.of(Preset.PUBLIC, "", "");
      String rejectionReason =
          new TargetCheck(resolver, rules).rejectionReason("http://a.test/hook");
      assertEquals(
          "can't be called: 10.0.0.1 isn't allowed: EGRESS_PRESET is public", rejectionReason);
      assertNull(new TargetCheck(resolver, EgressRules.OPEN).rejectionReason("http://a.test/hook"));
      assertNull(new TargetCheck(nowhere, rules).rejectionReason("http://a.test/hook"));
      assertNotNull(
          new TargetCheck(nowhere, EgressRules.OPEN)
              .rejectionReason("http://169.254.169.254/latest"));
    }
  }
}
