package io.scheduleddb.web;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The `retry_after` of a failed lease.
final class RequestedRetryDelayTest {
  private static String poll(GraphFixture jobs) {
    return jobs.admin
        .expect(200, "POST", "/queues/q/leases", "{'handlers':['h'],'wait':'0s'}")
        .body();
  }

  private static void failFor(int hours, String retry, GraphFixture jobs) {
    jobs.post(
        201, "/jobs", "{'id':'a','delay':'0s','queue':'q','handler':'h','retry':" + retry + "}");
    String token = poll(jobs).replaceFirst("(?s).*?\"token\":\"([^\"]+)\".*", "$1");
    jobs.post(200, "/leases/" + token + "/fail", "{'retry_after':'" + hours + "h'}");
  }

  @ParameterizedTest
  @ValueSource(ints = {6, 30 * 24})
  void isHonoredBeyondTheMaximumBackoff(int hours) {
    try (GraphFixture jobs = new GraphFixture()) {
      failFor(hours, "{'max_backoff':'1m'}", jobs);
      jobs.advanceHours(hours - 1);
      GraphFixture.assertHas("\"leases\":[]", poll(jobs));
      jobs.advanceHours(1);
      GraphFixture.assertHas("\"attempt\":2", poll(jobs));
    }
  }

  @Test
  void endsTheExecutionIfItExceedsTheMaximumAge() {
    try (GraphFixture jobs = new GraphFixture()) {
      failFor(6, "{'max_age':'2h'}", jobs);
      GraphFixture.assertHas("'status':'failed'", jobs.get("/jobs/a"));
    }
  }
}
