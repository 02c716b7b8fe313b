package io.scheduleddb.server.dev;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Generates requests that have a dry run, and other changes between them. They draw from so few
/// IDs, keys and times that they often conflict.
final class RandomRequests {
  /// The queue whose completed jobs are purged early.
  static final String BRIEF_QUEUE = "brief";

  private static final List<String> IDS = List.of("a", "b", "c", "d", "e");

  /// @param path ends where another query parameter can follow
  record Request(String method, String path, String body, List<String> headers) {}

  private final JobsInEachPhase jobs;
  private final Random random;
  private final List<Request> sent = new ArrayList<>();

  RandomRequests(JobsInEachPhase jobs, long seed) {
    this.jobs = jobs;
    this.random = new Random(seed);
  }

  Request next() {
    Request request =
        switch (random.nextInt(12)) {
          case 0, 1 -> keyed("POST", "/jobs?", job(id()));
          case 2 -> keyed("POST", pick("/jobs/batch?", "/jobs/batch?atomic&"), batch());
          case 3, 4, 5 -> replacement(id());
          case 6, 7 -> bulk();
          case 8 -> keyed("POST", "/jobs/" + id() + "/retry?", "");
          case 9 -> backfill();
          case 10 -> repair();
          default -> sent.isEmpty() ? bulk() : sent.get(random.nextInt(sent.size()));
        };
    sent.add(request);
    return request;
  }

  /// Lets a worker report, sends an event, or advances the clock.
  void changeState() {
    switch (random.nextInt(8)) {
      case 0 -> jobs.advance(pick(Duration.ofSeconds(1), Duration.ofMinutes(70)));
      case 1 -> jobs.send("POST", "/jobs/" + id() + "/events", "{'name':'paid'}");
      case 2, 3, 4 -> work("complete", "");
      case 5 -> work("fail", pick("{'final':true}", "{'retry_after':'10m'}"));
      case 6 -> work("release", pick("{'delay':'10m'}", "{'delay':'10m','checkpoint':1}"));
      default -> work("suspend", "{'delay':'1h'}");
    }
  }

  private void work(String report, String body) {
    var _ = jobs.work(pick("q", BRIEF_QUEUE), "h", report, body);
  }

  /// Returns one of a few IDs, or sometimes that of a job in a rare phase.
  private String id() {
    return pick(random.nextInt(5) == 0 ? List.copyOf(jobs.definitions.keySet()) : IDS);
  }

  private String job(String id) {
    String schedule =
        pick(
            "'timestamp':'2030-03-04T12:00:00Z'",
            "'timestamp':'2030-03-04T12:00:01Z'",
            "'delay':'0s'",
            "'delay':'0s','overlap_policy':'queue'",
            "'delay':'1h'",
            "'cron_expression':'0 * * * *'",
            "'after':['" + pick(IDS) + "']");
    String unique =
        schedule.contains("delay") || schedule.contains("timestamp")
            ? pick("", "", ",'unique_key':'k'", ",'unique_key':'s','unique_release':'started'")
            : "";
    return "{'id':'%s','queue':'%s','handler':'%s',%s%s}"
        .formatted(id, pick("q", BRIEF_QUEUE), pick("h", "h", "h", "other"), schedule, unique);
  }

  private String batch() {
    return Stream.generate(() -> job(id()))
        .limit(1 + random.nextInt(3))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private Request replacement(String id) {
    return keyed("PUT", "/jobs/" + id + "?", job(id));
  }

  /// Names one job, because the jobs of a bulk action are changed in no particular order.
  private Request bulk() {
    String action =
        pick(
            "'pause'",
            "'resume'",
            "'trigger'",
            "'retry'",
            "'cancel'",
            "'delete'",
            "'move','by':'1h'",
            "'move','by':'-1h'",
            "'reassign','handler':'other'");
    return post("/jobs/bulk?", "{'action':" + action + ",'ids':['" + id() + "']}");
  }

  private Request backfill() {
    return post(
        "/jobs/" + id() + "/backfill?",
        "{'from':'2030-03-04T10:00:00Z','include_completed':%s,'include_dependents':%s}"
            .formatted(random.nextBoolean(), random.nextBoolean()));
  }

  private Request repair() {
    return post(
        pick(
            "/executions/retry?",
            "/executions/redeliver?status=failed&",
            "/executions/redeliver?status=skipped&status=cancelled&status=completed&",
            "/queues/" + BRIEF_QUEUE + "/empty?"),
        "");
  }

  private static Request post(String path, String body) {
    return new Request("POST", path, body, List.of());
  }

  private Request keyed(String method, String path, String body) {
    return new Request(
        method,
        path,
        body,
        random.nextInt(4) == 0
            ? List.of("Idempotency-Key", "key-" + random.nextInt(8))
            : List.of());
  }

  @SafeVarargs
  private <T> T pick(T... choices) {
    return choices[random.nextInt(choices.length)];
  }

  private String pick(List<String> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
