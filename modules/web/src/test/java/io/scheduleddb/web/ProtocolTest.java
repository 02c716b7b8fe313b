package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the HTTP behavior that all endpoints share.
@Tag("extended")
final class ProtocolTest {
  private static final String JOB = "{\"id\":\"a\",\"delay\":\"1h\",\"webhook_url\":\"http://h\"}";

  private final RunningServer server = RunningServer.serving();

  @AfterEach
  void stop() {
    server.close();
  }

  private String exchange(String text) throws IOException {
    return RawHttp.exchange(server.rest.port(), text);
  }

  private static String post(String more) {
    return "POST /jobs HTTP/1.1\r\nHost: h\r\nContent-Type: application/json\r\nContent-Length: "
        + JOB.length()
        + "\r\n"
        + more
        + "\r\n"
        + JOB;
  }

  @Test
  void answersPipelinedRequestsInOrderOnOneConnection() throws IOException {
    String all =
        exchange(
            post("") + "GET /jobs/a HTTP/1.1\r\nHost: h\r\n\r\n" + post("Connection: close\r\n"));
    List<String> statuses =
        Pattern.compile("HTTP/1.1 (\\d+)").matcher(all).results().map(r -> r.group(1)).toList();
    assertEquals(List.of("201", "200", "200"), statuses, all);
  }

  @Test
  void answersHeadAsGetWithoutABody() throws IOException {
    server.create(JOB);
    String get = exchange("GET /jobs/a HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
    assertTrue(get.endsWith("}\n"), "a prompt in a terminal has its own line");
    int length = get.length() - get.indexOf("\r\n\r\n") - 4;
    String head = exchange("HEAD /jobs/a HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n");
    assertTrue(head.startsWith("HTTP/1.1 200"), head);
    assertTrue(head.contains("Content-Length: " + length + "\r\n"), head);
    assertTrue(head.contains("\"1\""), head);
    assertTrue(head.endsWith("\r\n\r\n"), head);
  }

  @Test
  void namesTheAllowedMethodsWhereTheMethodIsWrong() {
    var put = server.send(server.request("/jobs/a/next").PUT(BodyPublishers.ofString("{}")));
    assertEquals(405, put.statusCode());
    assertEquals("GET, HEAD", put.headers().firstValue("Allow").orElse(""));
    assertTrue(put.body().contains("/problems/method-not-allowed"), put.body());
    var post = server.post("/health", "{}");
    assertEquals("GET, HEAD", post.headers().firstValue("Allow").orElse(""));
  }

  @Test
  void returns404ForUnknownPaths() {
    for (String path :
        List.of("/", "/job", "/jobs//", "/jobs/a/nothing", "/jobs/a%2Fb", "/observe")) {
      assertEquals(404, server.get(path).statusCode(), path);
    }
    server.create(JOB);
    assertEquals(200, server.get("/jobs/%61").statusCode());
  }

  @Test
  void sendsTheCommonHeadersWithEveryReply() throws IOException {
    for (String path :
        List.of("/jobs", "/jobs/none", "/nothing", "/health", "/metrics", "/jobs?x=1")) {
      var headers = server.get(path).headers();
      assertEquals("42", headers.firstValue("Scheduled-Db-Index").orElse(""), path);
      assertEquals("true", headers.firstValue("Scheduled-Db-Leader").orElse(""), path);
      assertEquals("nosniff", headers.firstValue("X-Content-Type-Options").orElse(""), path);
      assertEquals("no-store", headers.firstValue("Cache-Control").orElse(""), path);
    }
    String large = "a".repeat(20_000);
    for (String bad :
        List.of(
            "GET /jobs HTTP/1.1\r\nHost: h\r\nBad Header: x\r\n\r\n",
            "GET /jobs HTTP/1.1\r\n\r\n",
            "GET /jobs HTTP/1.1\r\nHost: h\r\nX: " + large + "\r\n\r\n",
            "nonsense\r\n\r\n")) {
      String response = exchange(bad);
      assertTrue(response.startsWith("HTTP/1.1 4"), response);
      assertTrue(response.contains("Scheduled-Db-Index: 42\r\n"), response);
      assertTrue(response.contains("application/problem+json"), response);
      assertTrue(response.contains("\"type\":\"/problems/"), response);
    }
  }

  @Test
  void refusesABodyThatIsFarTooLargeWithoutReadingIt() throws IOException {
    String response = exchange(post("").replaceFirst("Length: \\d+", "Length: 99999999999"));
    assertTrue(response.startsWith("HTTP/1.1 413"), response);
    assertTrue(response.contains("/problems/too-large"), response);
  }

  @Test
  void endsConnectionsOfClientsThatTakeTooLong() throws IOException {
    try (RunningServer strict = RunningServer.withShortReadTimeout()) {
      for (String begun :
          List.of("GET /jobs HTTP/1.1\r\nHost:", post("").substring(0, post("").length() - 1))) {
        try (Socket socket = RawHttp.connect(strict.rest.port())) {
          RawHttp.send(socket, begun);
          assertEquals(-1, socket.getInputStream().read(), begun);
        }
      }
      assertEquals(200, strict.get("/health").statusCode());
      assertTrue(strict.drafts().isEmpty());
    }
  }

  @Test
  void rejectsOtherProtocolsImmediately() throws IOException {
    for (String other : List.of("\u0016\u0003\u0001\u0002", "GET(x /jobs HTTP/1.1\r\n\r\n", "{}")) {
      String response = exchange(other);
      assertTrue(
          response.startsWith("HTTP/1.1 400") && response.contains("request line must"), response);
    }
  }

  @Test
  void ignoresATrailingSlash() throws IOException {
    String end = "/ HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    String created = exchange(post("Connection: close\r\n").replace("/jobs ", "/jobs/ "));
    assertTrue(created.startsWith("HTTP/1.1 201"), created);
    assertTrue(exchange("GET /jobs/a" + end).startsWith("HTTP/1.1 200"));
    assertTrue(exchange("GET /health/ready" + end).startsWith("HTTP/1.1 200"));
    assertTrue(exchange("DELETE /jobs" + end).startsWith("HTTP/1.1 405"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "application/json;",
        "application/json ; charset=UTF-8",
        "Application/JSON;charset=\"utf-8\"",
        "application/json; charset=utf8; odata=verbose"
      })
  void acceptsVariantsOfTheJsonContentType(String type) {
    HttpRequest.Builder post = server.request("/jobs").header("Content-Type", type);
    assertEquals(201, server.send(post.POST(BodyPublishers.ofString(JOB))).statusCode());
  }

  @Test
  void namesAnUnsupportedContentType() {
    for (String type :
        List.of("application/x-www-form-urlencoded", "application/json;charset=latin1")) {
      HttpRequest.Builder post = server.request("/jobs").header("Content-Type", type);
      var response = server.send(post.POST(BodyPublishers.ofString(JOB)));
      assertEquals(415, response.statusCode());
      assertTrue(response.body().contains(", not " + type + "\""));
    }
  }

  @Test
  void acceptsAnAbsoluteRequestTarget() throws IOException {
    server.create(JOB);
    String rest = " HTTP/1.1\r\nHost: h\r\nConnection: close\r\n\r\n";
    String found = exchange("GET http://h/jobs/a?consistency=local" + rest);
    assertTrue(found.startsWith("HTTP/1.1 200"), found);
    String missing = exchange("GET http://h/nothing" + rest);
    assertTrue(missing.startsWith("HTTP/1.1 404"), missing);
  }

  @Test
  void explainsErrorsThatOccurBeforeRouting() throws IOException {
    String end = "\r\nHost: h\r\nConnection: close\r\n\r\n";
    String label = "a".repeat(7900);
    String fits = exchange("GET /jobs?label=k:" + label + " HTTP/1.1" + end);
    assertTrue(fits.startsWith("HTTP/1.1 200"), fits);
    String longer = exchange("GET /jobs?label=k:" + label + "a".repeat(300) + " HTTP/1.1" + end);
    assertTrue(longer.startsWith("HTTP/1.1 414") && longer.contains("8192 bytes"), longer);
    String large = "a".repeat(20_000);
    String headers = exchange("GET /jobs HTTP/1.1\r\nHost: h\r\nX: " + large + "\r\n\r\n");
    assertTrue(headers.startsWith("HTTP/1.1 400") && headers.contains("16384 bytes"), headers);
    String other = exchange("GET /jobs HTTP/3.0" + end);
    assertTrue(other.startsWith("HTTP/1.1 400") && other.contains("/invalid-request"), other);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          GET /jobs HTTP/1.1                                                | 400 | Host header must be
          GET /jobs HTTP/1.1~Host: h~Bad                                   | 400 | missing colon
          GET /jobs HTTP/1.1~Host: h~Content-Length: x                     | 400 | Content length
          POST /jobs HTTP/1.1~Host: h~Content-Length: 1~Transfer-Encoding: chunked | 400 | combined
          POST /jobs HTTP/1.1~Host: h~Transfer-Encoding: gzip, chunked     | 501 | must be chunked
          GET /jobs/a b HTTP/1.1~Host: h                                     | 400 | request line must consist of
          GET /jobs/%zz HTTP/1.1~Host: h                                     | 400 | request line must consist of
          GET /jobs HTTP/2.0~Host: h                                         | 400 | request line must consist of
          GET /jobs?label=ë:b HTTP/1.1~Host: h~Connection: close           | 400 | ?label: is not correctly
          """)
  void explainsAMalformedRequest(String request, int status, String why) throws IOException {
    String response = exchange(request.replace("~", "\r\n") + "\r\n\r\n");
    assertTrue(response.startsWith("HTTP/1.1 " + status) && response.contains(why), response);
    assertTrue(response.contains("/invalid-request"), response);
  }

  @Test
  void hidesTheDetailsOfInternalErrors() {
    server.spy.fail("create", new IllegalStateException("secret of the house"));
    var failed = server.create(JOB);
    assertEquals(500, failed.statusCode());
    assertFalse(failed.body().contains("secret"), failed.body());
    server.spy.fail("job", new ProblemException(Problem.Kind.UNAVAILABLE, "there is no leader"));
    var refused = server.get("/jobs/a");
    assertEquals(503, refused.statusCode());
    assertEquals("1", refused.headers().firstValue("Retry-After").orElse(""));
    assertEquals(
        "{\"type\":\"/problems/unavailable\",\"code\":\"unavailable\","
            + "\"title\":\"The server is temporarily unavailable\","
            + "\"status\":503,\"detail\":\"there is no leader\",\"instance\":\"/jobs/a\"}",
        refused.body());
  }
}
