package io.scheduleddb.web;

import static io.scheduleddb.web.HttpWorker.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import jakarta.json.JsonObject;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which payload and handler an execution has after its job was replaced.
@Tag("extended")
final class KeptPayloadTest {
  private static final String STEP = "{'name':'upload'}";
  private static final String LATER = "{'delay':'1h','payload':'v2'}";

  private final ParentWorker worker = new ParentWorker();
  private final HttpWorker http = worker.http();

  @AfterEach
  void stop() {
    worker.close();
  }

  private void patch(String body) {
    http.send(200, "PATCH", "/jobs/v1", body);
  }

  @Test
  void aSleepingExecutionKeepsItsPayloadWhenAnotherIsScheduled() {
    worker.sleep(worker.start("v1", ""), "5s");
    patch("{'delay':'20s','payload':'v2'}");
    patch("{'payload':'v3'}");

    http.advance(5);
    worker.complete(worker.take("v1"));
    http.advance(15);
    worker.take("v3");
  }

  @Test
  void theCopyOfAPayloadNeedsRoomInItsNamespace() {
    String job = "{'delay':'%s','queue':'q','handler':'h','payload':'%s'}";
    http.send(201, "PUT", "/jobs/v1", job.formatted("0s", "a".repeat(250_000)));
    worker.sleep(worker.take(), "1h");
    for (int i = 0; i < 3; i++) {
      http.send(201, "PUT", "/jobs/other" + i, job.formatted("1h", "a".repeat(250_000)));
    }
    http.send(201, "PUT", "/namespaces/default", "{'max_bytes':1048576}");

    JsonObject problem =
        http.send(429, "PUT", "/jobs/v1", job.formatted("2h", "b".repeat(250_000)));

    assertEquals("max_bytes_reached", problem.getString("code"));
    patch(LATER);
  }

  @Test
  void aCorrectionOfOnlyThePayloadReachesIt() {
    worker.sleep(worker.start("v1", ""), "1s");
    patch("{'payload':'v2'}");

    worker.take("v2");
  }

  @Test
  void anExecutionThatStoresItsFirstStepAfterTheRequestKeepsItsPayload() {
    JsonObject lease = worker.start("v1", "");
    patch("{'delay':'1h','payload':'v2','handler':'other'}");
    http.report(200, lease, "step", STEP);
    worker.sleep(lease, "1s");

    assertEquals("'h'", at(worker.take("v1"), "/handler"));
  }

  @Test
  void aRetryWithoutStepsGetsTheNewPayload() {
    JsonObject lease = worker.start("v1", ",'retry':{'max_backoff':'1s'}");
    patch(LATER);
    http.report(200, lease, "fail", "{'checkpoint':1}");
    http.advance(1);

    assertEquals("null", at(worker.take("v2"), "/checkpoint"));
  }

  @Test
  void aRetryWithStepsKeepsItsPayloadAndIsNotSuperseded() {
    JsonObject lease = worker.start("v1", ",'retry':{'initial_backoff':'5s','jitter':'none'}");
    http.report(200, lease, "step", STEP);
    http.report(200, lease, "fail", "{'checkpoint':1}");
    patch("{'delay':'1h','max_delay':'2h','payload':'v2'}");
    http.advance(5);

    assertEquals("1", at(worker.take("v1"), "/checkpoint"));
  }

  @Test
  void aRedeliveryContinuesWithTheOldPayloadAndARestartGetsTheNewOne() {
    JsonObject lease = worker.start("v1", "");
    http.report(200, lease, "step", STEP);
    worker.fail(lease);
    patch(LATER);

    http.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "");
    worker.fail(worker.take("v1"));
    http.send(202, "POST", HttpWorker.path(lease) + "/redeliver", "{'restart':true}");
    worker.take("v2");
  }

  @Test
  void aNewHandlerOfARecurringJobAppliesFromItsNextExecution() {
    String job = "{'interval':'20s','queue':'q','handler':'%s','payload':'%s'}";
    http.send(201, "PUT", "/jobs/v1", job.formatted("h", "v1"));
    http.advance(20);
    worker.sleep(worker.take(), "2s");

    http.send(200, "PUT", "/jobs/v1", job.formatted("other", "v2"));

    http.advance(2);
    worker.sleep(worker.take("v1"), "1s");
    worker.complete(worker.take("v1"));
    http.advance(20);
    JsonObject next =
        http.send(200, "POST", "/queues/q/leases", "{'handlers':['other'],'wait':'0s'}");
    assertEquals("'v2'", at(next, "/leases/0/data"));
  }

  @Test
  void anEventAloneKeepsNoPayloadForANewHandler() {
    String job = "{'interval':'20s','queue':'q','handler':'%s','payload':'%s'}";
    http.send(201, "PUT", "/jobs/v1", job.formatted("h", "v1"));
    http.advance(20);
    JsonObject lease = worker.take();
    worker.post(HttpWorker.path(lease) + "/events", "{'name':'paid'}");
    http.report(200, lease, "release", "");

    http.send(200, "PUT", "/jobs/v1", job.formatted("other", "v2"));
    http.advance(1);
    JsonObject next =
        http.send(200, "POST", "/queues/q/leases", "{'handlers':['other'],'wait':'0s'}");
    assertEquals("'v2'", at(next, "/leases/0/data"));
  }
}
