package io.scheduleddb.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests how calls are recorded and how responses are configured. */
class CallReceiverTest {
  private static final Instant DUE = Instant.parse("2027-03-01T09:00:00Z");

  private final HttpClient client = HttpClient.newHttpClient();
  private final CallReceiver receiver = new CallReceiver();

  @AfterEach
  void close() {
    receiver.close();
    client.close();
  }

  private HttpResponse<String> send(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return client.send(
        request.POST(HttpRequest.BodyPublishers.ofString("{\"to\":\"ada\"}")).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpResponse<String> call(String path, int attempt)
      throws IOException, InterruptedException {
    return send(
        HttpRequest.newBuilder(URI.create(receiver.url(path)))
            .header("Content-Type", "application/json")
            .header("webhook-id", "report@" + DUE.toEpochMilli())
            .header("Scheduled-Attempt", Integer.toString(attempt)));
  }

  @Test
  void recordsTheDetailsOfACall() throws Exception {
    assertEquals(200, call("/report?daily=1", 2).statusCode());
    ReceivedCall call = receiver.assertCalls("/report", 1).get(0);
    assertEquals("report", call.jobId());
    assertEquals(DUE, call.scheduledAt());
    assertEquals(2, call.attempt());
    assertEquals("ada", call.fields().string("to").orElseThrow());
    assertEquals(List.of("2"), call.headers().get("scheduled-attempt"));
    assertEquals("/report?daily=1", call.path());
  }

  @Test
  void respondsWithTheConfiguredStatusesAndRepeatsTheLast() throws Exception {
    receiver.answer("/report", 503, 204);
    assertEquals(503, call("/report", 1).statusCode());
    assertEquals(204, call("/report", 2).statusCode());
    assertEquals(204, call("/report", 3).statusCode());
    assertEquals(200, call("/other", 1).statusCode());
    receiver.answer(
        "/report", call -> ReceiverAnswer.of(429).header("Retry-After", "60").body(call.jobId()));
    HttpResponse<String> busy = call("/report", 4);
    assertEquals("429 report", busy.statusCode() + " " + busy.body());
    assertEquals("60", busy.headers().firstValue("Retry-After").orElseThrow());
  }

  @Test
  void listsTheReceivedCallsWhenAnAssertionFails() throws Exception {
    String none =
        assertThrows(AssertionError.class, () -> receiver.assertCalls("/report", 1)).getMessage();
    assertEquals(
        "calls to /report (there were none to any other path) ==> expected: <1> but was: <0>",
        none);
    call("/reprot", 1);
    String other =
        assertThrows(AssertionError.class, () -> receiver.assertCalls("/report", 1)).getMessage();
    assertTrue(
        other.startsWith(
            "calls to /report:\n  POST /reprot by job \"report\", due at 2027-03-01T09:00:00Z,"
                + " attempt 1, answered with 200 ==> expected"),
        other);
  }

  @Test
  void rejectsRequestsThatAreNotCalls() throws Exception {
    HttpResponse<String> answer = send(HttpRequest.newBuilder(URI.create(receiver.url("/"))));
    assertEquals(400, answer.statusCode());
    assertTrue(answer.body().contains("webhook-id"), answer.body());
    assertEquals(List.of(), receiver.calls());
  }

  @Test
  void aFailedAssertionInTheReceiverIsAFailedCall() throws Exception {
    receiver.answer(
        "/report",
        call -> {
          assertEquals("another", call.jobId());
          return ReceiverAnswer.of(200);
        });
    assertEquals(500, call("/report", 1).statusCode());
  }
}
