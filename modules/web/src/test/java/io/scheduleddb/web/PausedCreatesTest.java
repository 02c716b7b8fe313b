package io.scheduleddb.web;

import static io.scheduleddb.web.GraphFixture.HOURLY;
import static io.scheduleddb.web.GraphFixture.after;
import static io.scheduleddb.web.GraphFixture.assertHas;
import static io.scheduleddb.web.GraphFixture.job;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// `paused=true` pauses the jobs that a request creates, and no others.
final class PausedCreatesTest {
  private final GraphFixture server = new GraphFixture();

  @AfterEach
  void close() {
    server.close();
  }

  private void sendWithoutWarning(int status, String method, String path, String body) {
    assertEquals(
        List.of(), server.admin.expect(status, method, path, body).headers().allValues("Warning"));
  }

  @ParameterizedTest
  @CsvSource({
    "201, POST, /jobs?, %s",
    "201, PUT, /jobs/a?, %s",
    "200, POST, /jobs/batch?, [%s]",
    "201, POST, /jobs/batch?atomic=true&, [%s]"
  })
  void aNewJobRunsOnlyAfterItIsResumed(int status, String method, String path, String form) {
    sendWithoutWarning(status, method, path + "paused=true", form.formatted(job("a", HOURLY)));
    server.advanceHours(3);
    assertHas("'status':'paused'", server.get("/jobs/a"));
    server.post(200, "/jobs/a/resume", "{}");
    assertEquals(List.of(), server.called());
    server.advanceHours(1);
    assertEquals(List.of("a"), server.called());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"'delay':'0s'", "'fixed_delay':'45m'", "'after':['done']", "'after':['later']"})
  void workThatIsAlreadyDueWaitsForTheResume(String schedule) {
    server.create("done", "'delay':'0s'");
    server.create("later", "'delay':'30m'");
    server.scheduler.advance(Duration.ofSeconds(1));
    sendWithoutWarning(201, "POST", "/jobs?paused=true", job("a", schedule));
    server.advanceHours(1);
    assertEquals(List.of("done", "later"), server.called());
    assertHas("'status':'paused'", server.get("/jobs/a"));
    server.post(200, "/jobs/a/resume", "{}");
    server.advanceHours(1);
    assertEquals(List.of("a"), server.called());
  }

  @Test
  void aPausedPipelineRunsOnceAllOfItIsResumed() {
    String jobs = "[" + job("b", after("a")) + "," + job("a", HOURLY) + "]";
    sendWithoutWarning(201, "POST", "/jobs/batch?atomic=true&paused=true", jobs);
    server.advanceHours(2);
    server.post(200, "/jobs/b/resume", "{}");
    server.post(200, "/jobs/a/resume", "{}");
    assertEquals(List.of(), server.called());
    server.advanceHours(1);
    assertEquals(List.of("a", "b"), server.called());
  }

  @Test
  void anExistingJobKeepsItsStatus() {
    server.create("a", HOURLY);
    sendWithoutWarning(200, "POST", "/jobs?paused=true", job("a", HOURLY));
    sendWithoutWarning(200, "PUT", "/jobs/a?paused=true", job("a", HOURLY + ",'priority':1"));
    sendWithoutWarning(201, "PUT", "/jobs/b?paused=true", job("b", HOURLY));
    sendWithoutWarning(200, "PUT", "/jobs/b?paused=true", job("b", HOURLY));
    server.admin.expect(200, "PUT", "/jobs/b", job("b", HOURLY));
    server.advanceHours(1);
    assertEquals(List.of("a"), server.called());
  }
}
