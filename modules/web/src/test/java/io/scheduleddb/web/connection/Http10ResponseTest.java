package io.scheduleddb.web.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.helidon.common.buffers.BufferData;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

final class Http10ResponseTest {
  private static final String HEAD =
      "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\nConnection: keep-alive\r\nX: y\r\n\r\n";
  private static final String CHUNKS = "3\r\nabc\r\n10\r\n0123456789\r\nabcd\r\n0\r\n\r\n";

  private final Http10Response reply = new Http10Response();

  private String sent(String text) {
    BufferData buffer = BufferData.create(text.getBytes(StandardCharsets.UTF_8));
    return new String(reply.withoutChunks(buffer), StandardCharsets.UTF_8);
  }

  @Test
  void removesChunkingWhereverTheInputIsSplit() {
    String plain = "HTTP/1.1 200 OK\r\nX: y\r\nConnection: close\r\n\r\nabc0123456789\r\nabcd";
    assertEquals(plain, sent(HEAD + CHUNKS));
    for (int cut = 1; cut < CHUNKS.length(); cut++) {
      Http10ResponseTest other = new Http10ResponseTest();
      String all =
          other.sent(HEAD)
              + other.sent(CHUNKS.substring(0, cut))
              + other.sent(CHUNKS.substring(cut));
      assertEquals(plain, all, "cut at " + cut);
    }
    assertTrue(reply.endsConnection());
  }

  @Test
  void leavesAResponseOfKnownLengthUnchanged() {
    String known = "HTTP/1.1 200 OK\r\nContent-Length: 3\r\nConnection: keep-alive\r\n\r\n";
    assertEquals(known, sent(known));
    assertEquals("3\r\n", sent("3\r\n"));
    assertFalse(reply.endsConnection());
  }
}
