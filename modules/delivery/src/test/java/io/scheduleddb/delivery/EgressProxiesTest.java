package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.proxy.EgressProxies;
import io.scheduleddb.delivery.egress.EgressRules;
import io.scheduleddb.delivery.egress.EgressRules.Preset;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.UnknownHostException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests HTTP calls through a proxy. [TlsTest] covers HTTPS.
class EgressProxiesTest {
  private static final String OK = "HTTP/1.1 204 No Content\r\n\r\n";

  /// Returns options with a proxy, under which no name resolves locally.
  private static CallSenderOptions behind(String proxy, EgressRules rules) {
    CallSenderOptions options =
        Calls.finding(host -> {
          throw new UnknownHostException(host);
        });
    return options.over(options.network().ruledBy(rules).by(EgressProxies.of(proxy)));
  }

  private static Attempt.Result call(CallSenderOptions options, String url) throws Exception {
    try (HttpCallSender callSender = new HttpCallSender(options)) {
      return Calls.call(callSender, Calls.post(url, "1", Calls.LONG));
    }
  }

  @Test
  void aProxyGetsTheAbsoluteUrl() throws Exception {
    try (RawReceiver proxy = RawReceiver.responding(OK)) {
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
  void hostNameRulesApplyBehindAProxy() throws Exception {
    try (RawReceiver proxy = RawReceiver.responding(OK)) {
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
    try (RawReceiver proxy = RawReceiver.responding(refusal)) {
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
  void noProxySelectsTheReceiversThatAreCalledDirectly() {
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

  @ParameterizedTest
  @CsvSource({
    "10.*, 10.9.8.7, 11.0.0.1",
    "192.168.*.*, 192.168.3.4, 192.169.3.4",
    "169.254/16, 169.254.20.10, 169.255.0.1",
    "<local>, billing, billing.test",
    "*example.com, www.example.com, example.org",
    "*example.com, example.com, notexample.com",
  })
  void noProxyAcceptsTheSyntaxOfOtherPrograms(String entry, String direct, String proxied) {
    EgressProxies proxies = EgressProxies.of(Map.of("HTTPS_PROXY", "proxy", "NO_PROXY", entry));
    assertFalse(isProxied(proxies, true, direct, 443));
    assertTrue(isProxied(proxies, true, proxied, 443));
    assertEquals(List.of(), proxies.ignoredEntries());
  }

  @Test
  void anUnreadableNoProxyEntryIsReportedAndTheOthersApply() {
    EgressProxies proxies =
        EgressProxies.of(
            Map.of("HTTPS_PROXY", "proxy", "NO_PROXY", "a*b,a.test,300.*,10.0.0.0/99"));
    assertEquals(List.of("a*b", "300.*", "10.0.0.0/99"), proxies.ignoredEntries());
    assertFalse(isProxied(proxies, true, "a.test", 443));
  }

  /// Reads `length` bytes as hexadecimal digits, and sends `reply`.
  private static String exchange(Socket socket, int length, String reply) throws IOException {
    String read = HexFormat.of().formatHex(socket.getInputStream().readNBytes(length));
    socket.getOutputStream().write(HexFormat.of().parseHex(reply));
    return read;
  }

  @Test
  void aSocksProxyGetsTheCredentialsAndTheNameButTheReceiverGetsNeither() throws Exception {
    List<String> messages = new CopyOnWriteArrayList<>();
    try (RawReceiver proxy =
        RawReceiver.of((self, socket) -> {
          messages.add(exchange(socket, 4, "0502"));
          messages.add(exchange(socket, 7, "0100"));
          messages.add(exchange(socket, 13, "050000017f0000010050"));
          self.readRequest(socket);
          RawReceiver.send(socket, OK);
        })) {
      String url = "socks5://me:pw@127.0.0.1:" + proxy.port();
      Attempt.Result result = call(behind(url, EgressRules.OPEN), "http://a.test/hook");
      assertEquals(204, result.httpStatus(), result.toString());
      assertEquals(List.of("05020002", "01026d65027077", "0501000306612e746573740050"), messages);
      assertTrue(proxy.requests.getFirst().startsWith("POST /hook HTTP/1.1\r\n"));
      assertFalse(proxy.requests.getFirst().contains("Proxy-Authorization"));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "05ff, requires authentication",
    "4854, is not a SOCKS5 proxy",
    "05000505, answered: the connection was refused",
  })
  void aSocksProxyThatRefusesIsNamed(String reply, String reason) throws Exception {
    try (RawReceiver proxy =
        RawReceiver.of((_, socket) -> {
          exchange(socket, 3, reply);
          socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        })) {
      String address = "127.0.0.1:" + proxy.port();
      Attempt.Result result =
          call(behind("socks5h://" + address, EgressRules.OPEN), "http://a.test/");
      assertEquals("a.test:80: the proxy " + address + " " + reason, result.errorMessage());
    }
  }
}
