package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Tests HTTP/1.0, which some proxies and load balancers use, and blank lines before a request.
final class Http10Test {
  private static final String JOB = "{\"id\":\"a\",\"timestamp\":1,\"webhook_url\":\"http://h\"}";

  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private String exchange(String text) throws IOException {
    return RawHttp.exchange(server.rest.port(), text);
  }

  private static String post(String version, String headers) {
    return "POST /jobs HTTP/%s\r\nContent-Type: application/json\r\nContent-Length: %d\r\n%s\r\n%s"
        .formatted(version, JOB.length(), headers, JOB);
  }

  private static List<String> statuses(String responses) {
    return Pattern.compile("HTTP/1.1 (\\d+)")
        .matcher(responses)
        .results()
        .map(r -> r.group(1))
        .toList();
  }

  @Test
  void respondsAndClosesWithOrWithoutAHost() throws IOException {
    for (String headers : List.of("", "Host: h\r\n", "Host:\r\nConnection: close\r\n")) {
      for (String path : List.of("/health/ready", "/metrics", "/jobs")) {
        String response = exchange("GET " + path + " HTTP/1.0\r\n" + headers + "\r\n");
        assertTrue(response.startsWith("HTTP/1.1 200"), response);
        assertTrue(response.contains("Connection: close\r\n"), response);
        assertFalse(response.contains("chunked"), response);
      }
    }
  }

  @Test
  void acceptsABodyAndIgnoresExpect() throws IOException {
    String response = exchange(post("1.0", "Expect: 100-continue\r\n"));
    assertEquals(List.of("201"), statuses(response), response);
  }

  @Test
  void keepsTheConnectionWhenAsked() throws IOException {
    try (Socket socket = RawHttp.connect(server.rest.port())) {
      for (int i = 0; i < 3; i++) {
        RawHttp.send(socket, "HEAD /jobs HTTP/1.0\r\nConnection: Keep-Alive\r\n\r\n");
        String head = RawHttp.head(socket);
        assertTrue(head.startsWith("HTTP/1.1 200"), head);
        assertTrue(head.contains("Connection: keep-alive\r\n"), head);
      }
    }
  }

  @Test
  void refusesATransferEncoding() throws IOException {
    String chunked =
        "POST /jobs HTTP/1.0\r\nContent-Type: application/json\r\nTransfer-Encoding: chunked\r\n\r\n";
    String response = exchange(chunked + "2\r\n{}\r\n0\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 505"), response);
    assertTrue(response.contains("send Content-Length"), response);
  }

  @Test
  void reportsOversizedHeaders() throws IOException {
    String response = exchange("GET /jobs HTTP/1.0\r\nX: " + "a".repeat(20_000) + "\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 400") && response.contains("16384 bytes"), response);
  }

  @Test
  void skipsBlankLinesBeforeARequest() throws IOException {
    String get = "GET /jobs/a HTTP/1.1\r\nHost: h\r\n";
    String close = "Connection: close\r\n\r\n";
    String all =
        exchange(
            "\r\n" + post("1.1", "Host: h\r\n") + "\r\n" + get + "\r\n" + "\r\n\r\n" + get + close);
    assertEquals(List.of("201", "200", "200"), statuses(all), all);
  }
}
