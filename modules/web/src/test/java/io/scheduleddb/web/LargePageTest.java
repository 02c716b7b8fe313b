package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ResultPage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests pages that are streamed because they are too large to hold in memory.
@Tag("extended")
final class LargePageTest {
  private static final String PATH = "/jobs?limit=4&status=pending";

  private final RunningServer server = RunningServer.serving();

  @BeforeEach
  void create() {
    for (int i = 0; i < 6; i++) {
      String payload = "\"" + "ü€😀x".repeat(5_000) + i + "\"";
      assertEquals(
          201,
          server
              .create(
                  "{\"id\":\"j%d\",\"delay\":\"1h\",\"webhook_url\":\"http://h\",\"payload\":%s}"
                      .formatted(i, payload))
              .statusCode());
    }
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /// Streams pages of jobs that can't be read beyond the first `readable` items.
  private void failAfter(int readable) {
    server.spy.intercept(
        "jobs",
        invocation -> {
          ResultPage<?, ?> page = (ResultPage<?, ?>) invocation.proceed();
          Stream<Object> items =
              IntStream.range(0, 4)
                  .mapToObj(i -> {
                    if (i >= readable) {
                      throw new IllegalStateException("can't be read any more");
                    }
                    return page.items().next();
                  });
          return new ResultPage<>(items.iterator(), false, page.next());
        });
  }

  @Test
  void matchPagesThatAreInMemory() {
    var whole = server.get(PATH);
    server.spy.streamPages();
    var read = server.get(PATH);
    assertEquals(whole.body(), read.body());
    assertTrue(read.body().contains("\"total\":6,\"next_cursor\""));
    assertEquals(whole.headers().firstValue("Link"), read.headers().firstValue("Link"));
    assertFalse(read.headers().firstValue("Link").isEmpty());
    var head = server.send(server.request(PATH).method("HEAD", BodyPublishers.noBody()));
    assertEquals(
        whole.headers().firstValueAsLong("Content-Length"),
        head.headers().firstValueAsLong("Content-Length"));
    assertEquals(200, server.get("/jobs/j0").statusCode(), "the connection goes on");
  }

  @Test
  void areAbortedIfALaterItemCannotBeRead() throws IOException {
    failAfter(3);
    assertThrows(
        IOException.class,
        () -> server.client.send(server.request(PATH).build(), BodyHandlers.ofString()));
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.rest.port())) {
      socket.setSoTimeout(20_000);
      String request = "GET " + PATH + " HTTP/1.1\r\nHost: h\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertTrue(all.startsWith("HTTP/1.1 200"), all.substring(0, 20));
      assertFalse(all.endsWith("\r\n0\r\n\r\n"), "looks complete");
    }
  }

  @Test
  void returnAnErrorIfTheFirstItemCannotBeRead() {
    failAfter(0);
    assertEquals(500, server.get(PATH).statusCode());
  }
}
