package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.delivery.egress.EgressProxies;
import io.scheduleddb.delivery.egress.EgressRules;
import io.scheduleddb.delivery.egress.EgressRules.Preset;
import java.net.UnknownHostException;
import java.util.Map;
import org.junit.jupiter.api.Test;

/// Tests HTTP calls through a proxy. [TlsTest] covers HTTPS.
class EgressProxiesTest {
  private static final String OK = "HTTP/1.1 204 No Content\r\n\r\n";

  /// Returns options with a proxy, under which no name resolves locally.
  private static CourierOptions behind(String proxy, EgressRules rules) {
    CourierOptions options =
        Calls.finding(host -> {
          throw new UnknownHostException(host);
        });
    return options.over(options.network().ruledBy(rules).by(EgressProxies.of(proxy)));
  }

  private static Attempt.Result call(CourierOptions options, String url) throws Exception {
    try (HttpCourier courier = new HttpCourier(options)) {
      return Calls.call(courier, Calls.post(url, "1", Calls.LONG));
    }
  }

  @Test
  void aProxyIsToldTheWholeAddress() throws Exception {
    try (RawReceiver proxy = RawReceiver.answering(OK)) {
      String url = "http://me:secret@127.0.0.1:" + proxy.port();
      Attempt.Result result = call(behind(url, EgressRules.OPEN), "http://shop.test/hook?a=1");
      assertEquals(204, result.httpStatus(), result.toString());
      String request = proxy.requests.getFirst();
      assertTrue(request.startsWith("POST http://shop.test/hook?a=1 HTTP/1.1\r\n"), request);
      assertTrue(request.contains("\r\nHost: shop.test\r\n"), request);
      assertTrue(request.contains("\r\nProxy-Authorization: Basic bWU6c2VjcmV0\r\n"), request);
    }
  }

  @Test
  void whatIsSaidOfNamesHoldsBehindAProxy() throws Exception {
    try (RawReceiver proxy = RawReceiver.answering(OK)) {
      String url = "127.0.0.1:" + proxy.port();
      EgressRules denied = EgressRules.of(Preset.OPEN, "", "*.test");
      assertEquals(ErrorType.BLOCKED, call(behind(url, denied), "http://a.test/").errorType());
      EgressRules some = EgressRules.of(Preset.NONE, "a.test", "");
      assertNull(call(behind(url, some), "http://a.test/").errorType());
      assertEquals(ErrorType.BLOCKED, call(behind(url, some), "http://b.test/").errorType());
      EgressRules address = EgressRules.of(Preset.OPEN, "", "127.0.0.9");
      assertEquals(ErrorType.BLOCKED, call(behind(url, address), "http://127.0.0.9/a").errorType());
      assertEquals(1, proxy.requests.size());
    }
  }

  @Test
  void aProxyThatRefusesIsNamed() throws Exception {
    String refusal = "HTTP/1.1 407 Who are you?\r\nContent-Length: 0\r\n\r\n";
    try (RawReceiver proxy = RawReceiver.answering(refusal)) {
      String url = "http://me:secret@127.0.0.1:" + proxy.port();
      Attempt.Result result = call(behind(url, EgressRules.OPEN), "https://shop.test/");
      assertEquals(ErrorType.CONNECTION_ERROR, result.errorType());
      assertEquals(
          "shop.test:443: the proxy 127.0.0.1:%d answered 407".formatted(proxy.port()),
          result.errorMessage());
      assertTrue(proxy.requests.getFirst().startsWith("CONNECT shop.test:443 HTTP/1.1\r\n"));
    }
  }

  private static boolean isProxied(EgressProxies proxies, boolean tls, String host, int port) {
    return proxies.of(tls, host, port) != null;
  }

  @Test
  void theEnvironmentSaysWhoIsCalledDirectly() {
    EgressProxies proxies =
        EgressProxies.of(
            Map.of(
                "HTTPS_PROXY",
                "http://proxy:3128",
                "no_proxy",
                "localhost,127.0.0.1, ::1 ,.svc,example.com,10.0.0.0/8,other.test:8443"));
    assertTrue(isProxied(proxies, true, "shop.test", 443));
    assertFalse(isProxied(proxies, false, "shop.test", 80), "no proxy for HTTP");
    for (String host :
        new String[] {
          "localhost", "127.0.0.1", "::1", "a.b.svc", "example.com", "www.example.com", "10.9.8.7"
        }) {
      assertFalse(isProxied(proxies, true, host, 443), host);
    }
    assertTrue(isProxied(proxies, true, "notexample.com", 443));
    assertTrue(isProxied(proxies, true, "11.0.0.1", 443));
    assertFalse(isProxied(proxies, true, "other.test", 8443));
    assertTrue(isProxied(proxies, true, "other.test", 443));
    assertFalse(isProxied(EgressProxies.of(Map.of()), true, "shop.test", 443));
    EgressProxies none = EgressProxies.of(Map.of("https_proxy", "proxy:3128", "NO_PROXY", "*"));
    assertFalse(isProxied(none, true, "shop.test", 443));
  }

  @Test
  void whatIsNoProxyIsRefusedWithoutItsPassword() {
    for (String url : new String[] {"https://me:secret@proxy:1", "http://me:secret@", "a b"}) {
      var refused =
          assertThrows(
              IllegalArgumentException.class,
              () -> EgressProxies.of(Map.of("HTTPS_PROXY", url)),
              url);
      assertEquals("HTTPS_PROXY isn't the URL of a proxy", refused.getMessage());
    }
  }
}
