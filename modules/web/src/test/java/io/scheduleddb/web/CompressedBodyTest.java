package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/// Tests `Content-Encoding`, and the resources that incomplete bodies hold.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class CompressedBodyTest {
  private static final String JOB = "{\"id\":\"a\",\"timestamp\":1,\"webhook_url\":\"http://h\"}";

  private final RunningServer server = RunningServer.serving();

  @AfterAll
  void stop() {
    server.close();
  }

  private HttpResponse<String> post(String path, String encoding, byte[] body) {
    return server.send(
        server
            .request(path)
            .header("Content-Type", "application/json")
            .header("Content-Encoding", encoding)
            .POST(BodyPublishers.ofByteArray(body)));
  }

  private static byte[] gzip(byte[] plain) throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    try (GZIPOutputStream gzip = new GZIPOutputStream(out)) {
      gzip.write(plain);
    }
    return out.toByteArray();
  }

  @Test
  void inflatesGzip() throws IOException {
    byte[] job = gzip(JOB.getBytes(StandardCharsets.UTF_8));
    assertEquals(201, post("/jobs", "gzip", job).statusCode());
    assertEquals(200, post("/jobs", "GZIP", job).statusCode());
    byte[] batch = gzip(("[" + JOB + "]").getBytes(StandardCharsets.UTF_8));
    assertEquals(200, post("/jobs/batch", "x-gzip", batch).statusCode());
    assertEquals(200, post("/jobs", "identity", JOB.getBytes(StandardCharsets.UTF_8)).statusCode());
  }

  @Test
  @Tag("extended")
  void limitsTheDecompressedSize() throws IOException {
    byte[] blanks = new byte[50 << 20];
    Arrays.fill(blanks, (byte) ' ');
    HttpResponse<String> response = post("/jobs", "gzip", gzip(blanks));
    assertEquals(413, response.statusCode());
    assertTrue(response.body().contains("1048576 bytes"), response.body());
  }

  @Test
  void namesTheHeaderThatIsWrong() throws IOException {
    byte[] job = JOB.getBytes(StandardCharsets.UTF_8);
    HttpResponse<String> other = post("/jobs", "br", job);
    assertEquals(415, other.statusCode());
    assertTrue(other.body().contains("Content-Encoding must be gzip, or absent, not br"));
    byte[] compressed = gzip(job);
    for (byte[] bad :
        new byte[][] {job, new byte[] {31}, Arrays.copyOf(compressed, compressed.length - 9)}) {
      HttpResponse<String> response = post("/jobs", "gzip", bad);
      assertEquals(400, response.statusCode());
      assertTrue(response.body().contains("the body is not valid gzip"), response.body());
    }
  }

  @Test
  void declaredButUnsentBatchesDoNotBlockOthers() throws IOException {
    String announced =
        String.join(
            "\r\n",
            "POST /jobs/batch HTTP/1.1",
            "Host: h",
            "Content-Type: application/json",
            "Content-Length: 33000000",
            "Expect: 100-continue",
            "\r\n");
    try (Socket first = RawHttp.connect(server.rest.port());
        Socket second = RawHttp.connect(server.rest.port());
        Socket third = RawHttp.connect(server.rest.port())) {
      for (Socket stalled : new Socket[] {first, second, third}) {
        RawHttp.send(stalled, announced);
        // The server is now waiting for the body.
        assertTrue(RawHttp.head(stalled).startsWith("HTTP/1.1 100"));
      }
      String batch = "[" + JOB.replace("\"a\"", "\"b\"") + "]";
      assertEquals(200, server.post("/jobs/batch", batch).statusCode());
    }
  }
}
