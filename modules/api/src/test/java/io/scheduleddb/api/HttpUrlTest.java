package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class HttpUrlTest {

  @ParameterizedTest
  @CsvSource({
    "http://my_service:8080/hook, my_service, 8080, my_service:8080, /hook",
    "http://_a.b_.example/, _a.b_.example, 80, _a.b_.example, /",
    "http://3f2a9c1b4d5e:80/, 3f2a9c1b4d5e, 80, 3f2a9c1b4d5e:80, /",
    "http://example.com./a, example.com., 80, example.com., /a",
    "HTTP://EXAMPLE.com/A, example.com, 80, EXAMPLE.com, /A",
    "http://h:/, h, 80, h:, /",
    "http://h, h, 80, h, /",
    "http://h?a=b, h, 80, h, /?a=b",
    "http://h?a=http://x:1/#b, h, 80, h, /?a=http://x:1/",
    "http://h/a#b, h, 80, h, /a",
    "http://user:pass@h:81/a@b, h, 81, h:81, /a@b",
    "http://192.0.2.1:81/, 192.0.2.1, 81, 192.0.2.1:81, /",
    "http://[::1]:81/]:5, ::1, 81, [::1]:81, /]:5",
    "http://[fe80::1%25eth0]/, fe80::1%eth0, 80, [fe80::1], /",
    "http://[fe80::1%eth0]:81/, fe80::1%eth0, 81, [fe80::1]:81, /",
    "http://[fe80::1%2]:81/, fe80::1%2, 81, [fe80::1]:81, /",
    "http://bücher.example:81/ü?ü=€, xn--bcher-kva.example, 81, xn--bcher-kva.example:81,"
        + " /%C3%BC?%C3%BC=%E2%82%AC",
  })
  void parsesOrdinaryUrls(String url, String host, int port, String authority, String target) {
    assertEquals(new HttpUrl(false, host, port, authority, target), HttpUrl.of(url));
  }

  @Test
  void usesTheDefaultPortOfHttps() {
    HttpUrl url = HttpUrl.of("Https://h/a?b");
    assertTrue(url.tls());
    assertEquals(443, url.port());
    assertEquals("https://h/a?b", url.toString());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "h",
        "ftp://h/",
        "http:/h",
        "http://",
        "http:///x",
        "http://:80/",
        "http://a b/",
        "http://a\r\nb/",
        "http://a..b/",
        "http://.a/",
        "http://-a/",
        "http://a-.b/",
        "http://a%20b/",
        "http://h:0/",
        "http://h:65536/",
        "http://h:99999999999/",
        "http://h:8x/",
        "http://127.1/",
        "http://2130706433/",
        "http://0x7f000001/",
        "http://1.2.3.256/",
        "http://1.2.3.4./",
        "http://[::1/",
        "http://[1.2.3.4]/",
        "http://[fe80::1%]/",
        "http://[1::2::3]/",
        "http://straße.example/",
      })
  void rejectsInvalidOrAmbiguousUrls(String url) {
    var refusal = assertThrows(IllegalArgumentException.class, () -> HttpUrl.of(url));
    assertFalse(url.length() > 4 && refusal.getMessage().contains(url), refusal.getMessage());
  }
}
