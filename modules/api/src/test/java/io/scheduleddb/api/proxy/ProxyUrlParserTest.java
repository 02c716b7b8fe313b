package io.scheduleddb.api.proxy;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.proxy.ProxyServer.Credentials;
import io.scheduleddb.api.proxy.ProxyServer.Protocol;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProxyUrlParserTest {
  @ParameterizedTest
  @CsvSource({
    "proxy:3128, HTTP, proxy, 3128,,",
    "HTTP://proxy/, HTTP, proxy, 80,,",
    "https://proxy, HTTPS, proxy, 443,,",
    "socks5://proxy, SOCKS5, proxy, 1080,,",
    "socks5h://[::1]:9050, SOCKS5, ::1, 9050,,",
    "http://my_proxy:3128, HTTP, my_proxy, 3128,,",
    "http://me:p@ss:w/rd@proxy:1, HTTP, proxy, 1, me, p@ss:w/rd",
    "http://corp%5Cme:a+b%25@proxy:1, HTTP, proxy, 1, corp\\me, a+b%",
    "http://me@proxy:1, HTTP, proxy, 1, me, ''",
  })
  void acceptsWhatOtherProgramsAccept(
      String url,
      Protocol protocol,
      String host,
      int port,
      @Nullable String user,
      String password) {
    Credentials credentials = user == null ? null : new Credentials(user, password);
    assertEquals(new ProxyServer(protocol, host, port, credentials), ProxyUrlParser.parse(url));
  }

  @ParameterizedTest
  @CsvSource({
    "socks4://me:secret@proxy:1, its scheme",
    "http://me:secret@, its host",
    "a b, its host",
    "http://300.1.1.1, its host",
    "http://me:secret, its port",
    "http://proxy:65536, its port",
    "http://me:secret@proxy/proxy.pac, it must have no path",
    "http://me:secret%@proxy, a % in",
  })
  void anInvalidUrlIsRefusedWithTheReasonButWithoutItsPassword(String url, String reason) {
    String message =
        String.valueOf(
            assertThrows(
                    IllegalArgumentException.class,
                    () -> EgressProxies.of(Map.of("HTTPS_PROXY", url)))
                .getMessage());
    assertTrue(message.startsWith("HTTPS_PROXY isn't the URL of a proxy: " + reason), message);
    assertFalse(message.contains("secret"), message);
  }

  @Test
  void everyPasswordSurvivesAndNoNoProxyListIsRefused() {
    Random random = new Random(1);
    String alphabet = "ab019.:/@#?*<>[]%+ ,_-ä";
    for (int i = 0; i < 2_000; i++) {
      StringBuilder builder = new StringBuilder();
      random
          .ints(random.nextInt(12), 0, alphabet.length())
          .forEach(at -> builder.append(alphabet.charAt(at)));
      String text = builder.toString();
      String encoded = URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
      ProxyServer expected =
          new ProxyServer(Protocol.HTTP, "proxy", 1, new Credentials("me", text));
      assertEquals(expected, ProxyUrlParser.parse("http://me:" + encoded + "@proxy:1"), text);
      assertEquals(
          expected,
          ProxyUrlParser.parse("http://me:" + text.replace("%", "%25") + "@proxy:1"),
          text);

      NoProxyList list = NoProxyList.parse(text);
      long words =
          text.replace(',', ' ').replace(' ', '\n').lines().filter(word -> !word.isEmpty()).count();
      assertEquals(words, list.entries().size() + list.ignored().size(), text);
    }
  }
}
