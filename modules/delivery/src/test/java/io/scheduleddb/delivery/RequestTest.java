package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.job.Target.Header;
import io.scheduleddb.api.proxy.EgressProxies;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Tests the bytes of outgoing requests.
class RequestTest {
  private static final String OK = "HTTP/1.1 200 OK\r\nContent-Length: 0\r\n\r\n";

  private final InstantSource clock = InstantSource.fixed(Calls.DUE.plusMillis(1234));
  private final HttpCallSender callSender =
      new HttpCallSender(CallSenderOptions.defaults("1.2.3", clock));
  private RawReceiver receiver;

  @BeforeEach
  void open() throws Exception {
    receiver = RawReceiver.responding(OK);
  }

  @AfterEach
  void close() throws Exception {
    callSender.close();
    receiver.close();
  }

  private String sent(Target.Http target) throws Exception {
    assertEquals(200, Calls.call(callSender, target).httpStatus());
    return receiver.requests.getLast();
  }

  private static List<String> values(String request, String name) {
    String prefix = name.toLowerCase(Locale.ROOT) + ": ";
    return request
        .substring(0, request.indexOf("\r\n\r\n"))
        .lines()
        .filter(line -> line.toLowerCase(Locale.ROOT).startsWith(prefix))
        .map(line -> line.substring(prefix.length()))
        .toList();
  }

  private static String body(String request) {
    return request.substring(request.indexOf("\r\n\r\n") + 4);
  }

  @Test
  void sendsTheEnvelope() throws Exception {
    String request = sent(Calls.with(receiver.url("/hook"), "POST", "{\"a\":\"ü\"}"));
    assertTrue(request.startsWith("POST /hook HTTP/1.1\r\n"), request);
    assertEquals(
        "{\"job_id\":\"job-1\",\"type\":\"one_time\",\"timestamp\":1772600768,"
            + "\"scheduled_at\":\"2026-03-04T05:06:07.089Z\",\"attempt\":2,\"data\":{\"a\":\"ü\"}}",
        body(request));
  }

  @Test
  void sendsNullWhereThereIsNoPayload() throws Exception {
    assertTrue(sent(Calls.with(receiver.url("/"), "PUT", null)).endsWith("\"data\":null}"));
  }

  @Test
  void sendsARawPayloadAsItIs() throws Exception {
    Target.Http raw =
        new Target.Http(
            receiver.url("/"), "POST", List.of(), "[1, 2]", Target.Body.RAW, Calls.LONG);
    assertEquals("[1, 2]", body(sent(raw)));
  }

  /// @param type null if the job sets no content type
  private String sentRaw(@Nullable String type, String payload) throws Exception {
    List<Header> headers = type == null ? List.of() : List.of(new Header("content-type", type));
    return body(
        sent(
            new Target.Http(
                receiver.url("/"), "POST", headers, payload, Target.Body.RAW, Calls.LONG)));
  }

  @Test
  void sendsAStringAsTextWhereTheTypeIsNotJson() throws Exception {
    String form = "application/x-www-form-urlencoded";
    assertEquals("a=1&b=2", sentRaw(form, "\"a=1&b=2\""));
    assertEquals("", sentRaw(form, "\"\""));
    assertEquals(
        "<ü a=\"\\\"/>\n\t€", sentRaw("text/xml", "\"<ü a=\\\"\\\\\\\"\\/>\\n\\t\\u20ac\""));
    assertEquals("{}\n{}", sentRaw("application/x-ndjson", "\"{}\\n{}\""));
    assertEquals("{\"a\":1}", sentRaw(form, "{\"a\":1}"));
  }

  @Test
  void sendsABinaryPayloadByteForByte() throws Exception {
    String json = "{ \"a\" : 1.0,\r\n\"a\": \"\\u0041\" }\0";
    String base64 = Base64.getEncoder().encodeToString(json.getBytes(StandardCharsets.UTF_8));
    String request =
        sent(
            new Target.Http(
                receiver.url("/"), "PUT", List.of(), base64, Target.Body.BASE64, Calls.LONG));
    assertEquals(json, body(request));
    assertEquals(List.of("application/octet-stream"), values(request, "Content-Type"));
  }

  @Test
  void keepsAStringAsJsonWhereTheTypeIsJson() throws Exception {
    for (String type :
        new String[] {null, "application/json", "Application/JSON ; charset=utf-8", "a/b+json"}) {
      assertEquals("\"a=1\"", sentRaw(type, "\"a=1\""));
    }
  }

  @Test
  void sendsNoBodyWithMethodsThatNeedNone() throws Exception {
    for (String method : List.of("GET", "DELETE")) {
      String request = sent(Calls.with(receiver.url("/"), method, null));
      assertEquals("", body(request));
      assertEquals(List.of(), values(request, "Content-Type"));
    }
    assertEquals("", body(sent(Calls.with(receiver.url("/"), "HEAD", "1"))));
    assertFalse(body(sent(Calls.with(receiver.url("/"), "DELETE", "1"))).isEmpty());
  }

  @Test
  void namesExecutionAttemptAndFence() throws Exception {
    String request = sent(Calls.with(receiver.url("/"), "POST", null));
    assertEquals(List.of("msg_1"), values(request, "webhook-id"));
    assertEquals(List.of("1772600768"), values(request, "webhook-timestamp"));
    assertEquals(List.of("\"msg_1\""), values(request, "Idempotency-Key"));
    assertEquals(List.of("2026-03-04T05:06:07.089Z"), values(request, "Scheduled-Time"));
    assertEquals(List.of("2"), values(request, "Scheduled-Attempt"));
    assertEquals(List.of("77"), values(request, "Scheduled-Fence"));
    assertEquals(List.of("scheduled-db/1.2.3"), values(request, "User-Agent"));
    assertEquals(List.of("application/json"), values(request, "Content-Type"));
    assertEquals(List.of("127.0.0.1:" + receiver.port()), values(request, "Host"));
    assertEquals(List.of(), values(request, "Accept-Encoding"));
  }

  @Test
  void sendsTheTraceparentHeader() {
    TraceContext trace = new TraceContext("1".repeat(32), "2".repeat(16), (byte) 1);
    CallSender.Delivery delivery =
        Calls.delivery(Calls.with(receiver.url("/"), "POST", null, FOREIGN), trace);
    String request = head(delivery);
    assertEquals(List.of(trace.traceparent()), values(request, "traceparent"));
    assertEquals(List.of(), values(request, "tracestate"));
  }

  @Test
  void sendsNoTraceparentWithoutATrace() {
    Target.Http target = Calls.with(receiver.url("/"), "POST", null, FOREIGN);
    assertEquals(List.of(), values(head(Calls.delivery(target)), "traceparent"));
  }

  private static final Header FOREIGN = new Header("TraceParent", "00-forged");

  private static String head(CallSender.Delivery delivery) {
    byte[] bytes =
        OutgoingRequest.of(delivery, Calls.DUE, "test", SigningOptions.NONE, EgressProxies.NONE)
            .bytes();
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @Test
  void sendsTheHeadersOfTheJob() throws Exception {
    String request =
        sent(
            Calls.with(
                receiver.url("/"),
                "POST",
                null,
                new Header("X-One", "1"),
                new Header("x-one", "2"),
                new Header("content-type", "text/plain")));
    assertEquals(List.of("1", "2"), values(request, "X-One"));
    assertEquals(List.of("text/plain"), values(request, "Content-Type"));
  }

  @Test
  void aJobCannotOverrideReservedHeaders() throws Exception {
    String request =
        sent(
            Calls.with(
                receiver.url("/"),
                "POST",
                "1",
                new Header("Webhook-Id", "forged"),
                new Header("SCHEDULED-FENCE", "forged"),
                new Header("scheduled-anything", "forged"),
                new Header("Host", "forged"),
                new Header("Content-Length", "1"),
                new Header("Transfer-Encoding", "chunked"),
                new Header("Connection", "close")));
    assertFalse(request.contains("forged"), request);
    assertFalse(request.contains("chunked"), request);
    assertEquals(1, values(request, "Content-Length").size());
  }

  @Test
  void leavesTheUrlAsItWasGiven() throws Exception {
    for (String path : List.of("/", "/a%2Fb/c", "/a?b=%20c&d=e+f&b=2", "/?q=a%26b", "/~x/é")) {
      String line = sent(Calls.with(receiver.url(path), "GET", null)).lines().findFirst().get();
      assertEquals("GET " + path.replace("é", "%C3%A9") + " HTTP/1.1", line);
    }
    assertTrue(sent(Calls.with(receiver.url(""), "GET", null)).startsWith("GET / HTTP/1.1"));
    assertTrue(sent(Calls.with(receiver.url("/a#b"), "GET", null)).startsWith("GET /a HTTP/1.1"));
    assertTrue(sent(Calls.with(receiver.url("?a=b"), "GET", null)).startsWith("GET /?a=b HTTP"));
  }

  private String sentWithCheckpoint(Target.Http target) throws Exception {
    var callback = new CallSender.Callback("https://jobs.test/leases/sdbl_1", "[\"ü\"]");
    var delivery =
        new CallSender.Delivery(
            new JobId("job-1"),
            false,
            target,
            Calls.DUE,
            2,
            "msg_1",
            77,
            null,
            null,
            List.of(),
            List.of(),
            false,
            callback,
            null);
    CompletableFuture<Attempt.Result> result = new CompletableFuture<>();
    callSender.deliver(delivery, result::complete);
    assertEquals(200, result.get(20, TimeUnit.SECONDS).httpStatus());
    String request = receiver.requests.getLast();
    assertEquals(List.of(callback.url()), values(request, "Scheduled-Lease"));
    return request;
  }

  @Test
  void theCheckpointIsInTheEnvelopeOrElseInAHeader() throws Exception {
    String enveloped = sentWithCheckpoint(Calls.with(receiver.url("/"), "POST", "1"));
    assertTrue(body(enveloped).endsWith(",\"data\":1,\"checkpoint\":[\"ü\"]}"), enveloped);
    assertEquals(List.of(), values(enveloped, "Scheduled-Checkpoint"));
    String bodiless = sentWithCheckpoint(Calls.with(receiver.url("/"), "GET", null));
    assertEquals(List.of("WyLDvCJd"), values(bodiless, "Scheduled-Checkpoint"));
  }
}
