package io.scheduleddb.web.resource;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.web.RunningServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which URLs jobs may call, and how they are normalized.
class UrlFieldTest {
  private static RunningServer server;

  @BeforeAll
  static void start() {
    server = RunningServer.serving();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static void assertShown(String shown, String given) {
    var created = server.create("{\"timestamp\":1,\"webhook_url\":\"" + given + "\"}");
    assertEquals(201, created.statusCode(), created.body());
    assertTrue(created.body().contains("\"webhook_url\":\"" + shown + "\""), created.body());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "http://my_service:8080/hook",
        "http://3f2a9c1b4d5e/",
        "HTTPS://EXAMPLE.com./A?b",
        "http://h?a=b",
        "http://h",
        "http://[fe80::1%25eth0]:8080/",
      })
  void staysAsItWasGiven(String url) {
    assertShown(url, url);
  }

  @ParameterizedTest
  @CsvSource({
    "' http://h/x\\n', http://h/x",
    "http://bücher.example, http://xn--bcher-kva.example/",
    "http://h/ü?q=€, http://h/%C3%BC?q=%E2%82%AC",
  })
  void isNormalized(String given, String shown) {
    assertShown(shown, given);
  }

  @ParameterizedTest
  @CsvSource({
    "127.0.0.1:8080/hook, must begin with http://",
    "my_service:8080/hook, must begin with http://",
    "http://http://h/hook, contains http:// or https:// twice",
    "HTTPS://https://h, contains http:// or https:// twice",
    "http://h/a b, is not a URL: Illegal character in path",
  })
  void explainsAnInvalidUrl(String url, String why) {
    var refused = server.create("{\"timestamp\":1,\"webhook_url\":\"" + url + "\"}");
    assertEquals(400, refused.statusCode(), refused.body());
    assertTrue(refused.body().contains("/webhook_url " + why), refused.body());
  }
}
