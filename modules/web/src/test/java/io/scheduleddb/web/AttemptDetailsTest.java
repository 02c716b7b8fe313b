package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Utf8Text;
import io.scheduleddb.api.access.TokenAudiences;
import io.scheduleddb.api.delivery.LogUrlTemplate;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.service.CallSettings;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests what an attempt of a worker keeps, and what callers and dependents get of its result.
@Tag("extended")
final class AttemptDetailsTest {
  private static final String LINES =
      IntStream.rangeClosed(1, 5_000)
          .mapToObj(n -> "línea " + n)
          .collect(Collectors.joining("\\n"));
  private final HttpWorker worker =
      new HttpWorker(
          KeyedClient.administrator(
              new CallSettings(
                  TokenAudiences.NONE,
                  null,
                  JobNotifications.NONE,
                  new LogUrlTemplate("https://logs.test/?q={job_id},{worker},{attempt}"),
                  null)));

  @AfterEach
  void stop() {
    worker.client().close();
  }

  private static String result(int bytes) {
    return "{'a':'" + "x".repeat(bytes - 8) + "'}";
  }

  private String lines(JsonObject lease, String pointer) {
    return String.join(
        "\n",
        worker.execution(lease).getValue(pointer).asJsonArray().getValuesAs(JsonString::getString));
  }

  @Test
  void aFailureShowsWhatItRanWithEvenAfterAnEdit() {
    worker.create("a", ",'payload':{'customer':4711}");
    JsonObject lease = worker.take();
    worker.report(
        200,
        lease,
        "fail",
        "{'stack_trace':'Error\\r\\n at main','log':'" + lease.getString("token") + "'}");
    worker.send(200, "PATCH", "/jobs/a", "{'handler':'other','payload':2}");
    assertEquals(
        "'w 1' 'h' ['Error',' at main'] ['sdbl_********'] 'https://logs.test/?q=a,w%201,1' {'customer':4711}",
        at(
            worker.execution(lease),
            "/attempts/0/worker",
            "/attempts/0/handler",
            "/attempts/0/stack_trace",
            "/attempts/0/log",
            "/attempts/0/log_url",
            "/input/payload"));
    assertEquals("2", at(worker.get(HttpWorker.path(lease) + "?attempt=2"), "/input/payload"));
  }

  @Test
  void aFailureKeepsBothEndsOfItsTraceAndASuccessOnlyAShortTail() {
    worker.create("a", "");
    JsonObject lease = worker.take();
    worker.report(200, lease, "fail", "{'stack_trace':'%s','log':'%s'}".formatted(LINES, LINES));
    String trace = lines(lease, "/attempts/0/stack_trace");
    String log = lines(lease, "/attempts/0/log");
    assertTrue(trace.startsWith("línea 1\n") && trace.endsWith("línea 5000"));
    assertTrue(log.startsWith("línea 4") && log.endsWith("línea 5000"));
    assertEquals(16_374, Utf8Text.size(trace + log), 10);
    worker.advance(5);
    JsonObject retry = worker.take();
    worker.report(200, retry, "heartbeat", "{'log':'" + LINES + "'}");
    assertTrue(lines(lease, "/log").endsWith("línea 5000"));
    worker.report(200, retry, "complete", "");
    assertEquals(1_014, Utf8Text.size(lines(lease, "/attempts/1/log")), 10);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void anExpiredAttemptKeepsItsLastMessageAndOneLateReport(int attempts) {
    worker.create("a", ",'work_timeout':'4s','retry':{'max_attempts':" + attempts + "}");
    JsonObject lease = worker.take();
    worker.report(200, lease, "heartbeat", "{'message':'locking'}");
    worker.advance(70);
    assertEquals("locking", lines(lease, "/attempts/0/log"));
    worker.report(409, lease, "fail", "{'result':{'output':'hung'}}");
    worker.report(409, lease, "fail", "{'log':'again'}");
    assertEquals(
        "'lease_expired' ['locking'] {'output':'hung'}",
        at(
            worker.execution(lease),
            "/attempts/0/error_type",
            "/attempts/0/log",
            "/attempts/0/result"));
  }

  @ParameterizedTest
  @ValueSource(ints = {1_024, 1_025, 65_536, 65_537})
  void aResultIsIntactOrFlagged(int bytes) {
    worker.create("a", "");
    worker.send(201, "POST", "/jobs", "{'id':'b','after':['a'],'queue':'q','handler':'h'}");
    JsonObject lease = worker.take();
    JsonObject receipt = worker.report(200, lease, "complete", "{'result':" + result(bytes) + "}");
    worker.send(201, "POST", "/jobs", "{'id':'late','after':['a'],'queue':'q','handler':'h'}");
    worker.advance(1);
    String expected = bytes > 65_536 ? "- true" : result(bytes) + " -";
    assertEquals(bytes > 65_536, receipt.containsKey("result_truncated"));
    assertEquals(expected, at(worker.execution(lease), "/result", "/result_truncated"));
    assertEquals(expected, at(worker.take(), "/after/0/result", "/after/0/result_truncated"));
    assertEquals(expected, at(worker.take(), "/after/0/result", "/after/0/result_truncated"));
  }

  @Test
  void aDependentGetsABoundedAmountOfLargeResults() {
    for (int i = 0; i < 10; i++) {
      worker.create("p" + i, "");
      worker.report(
          200,
          worker.take(),
          "complete",
          i == 9 ? "{'result_truncated':true}" : "{'result':" + result(65_536) + "}");
    }
    worker.send(
        201,
        "POST",
        "/jobs",
        "{'after':['p0','p1','p2','p3','p4','p5','p6','p7','p8','p9'],'queue':'q','handler':'h'}");
    worker.advance(1);
    assertEquals(
        result(65_536) + " true true",
        at(
            worker.take(),
            "/after/7/result",
            "/after/8/result_omitted",
            "/after/9/result_truncated"));
  }

  @Test
  void aFullNamespaceStillCompletesItsJobs() {
    worker.send(201, "PUT", "/namespaces/default", "{'max_bytes':1048576}");
    IntStream.range(0, 18).forEach(i -> worker.create("j" + i, ""));
    long truncated =
        worker.poll(",'max':18").stream()
            .map(
                lease -> worker.report(200, lease, "complete", "{'result':" + result(65_536) + "}"))
            .filter(receipt -> receipt.containsKey("result_truncated"))
            .count();
    assertEquals(3, truncated);
  }

  @Test
  void onlyTheFirstAndTheLatestAttemptsKeepTheirOutput() {
    worker.create("a", ",'retry':{'max_attempts':20}");
    for (int i = 0; i < 12; i++) {
      worker.report(200, worker.take(), "fail", "{'log':'x'}");
      worker.send(200, "POST", "/jobs/a/retry", "");
      worker.advance(1);
    }
    assertEquals(
        "['x'] - ['x']",
        at(
            worker.execution(worker.take()),
            "/attempts/0/log",
            "/attempts/1/log",
            "/attempts/2/log"));
  }

  @Test
  void theLastAttemptIgnoresRateLimitsAndEarlierDeliveries() {
    worker.create("a", ",'retry':{'max_attempts':2}");
    List<Boolean> flags = new ArrayList<>();
    for (String failure : List.of("{'rate_limited':true,'retry_after':'1s'}", "", "", "", "")) {
      JsonObject lease = worker.take();
      flags.add(lease.containsKey("last_attempt"));
      if (worker.report(200, lease, "fail", failure).containsKey("outcome")) {
        worker.advance(1);
        worker.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "");
      }
      worker.advance(3);
    }
    assertEquals(List.of(false, false, true, false, true), flags);
  }
}
