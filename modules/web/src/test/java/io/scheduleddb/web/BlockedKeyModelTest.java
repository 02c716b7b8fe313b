package io.scheduleddb.web;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.json.JsonObject;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Sends random one-time and manual jobs through one key. The oracle knows only when it created
/// each job, and what its worker did.
@Tag("extended")
class BlockedKeyModelTest extends HealthFixture {
  /// An hour passes in the third tick, far from either end.
  private static final int TICK_MINUTES = 25;

  private static final int TICKS_PER_HOUR = 3;
  private static final int JOBS = 8;

  private enum Activity {
    RUN(""),
    SLEEP("is sleeping until"),
    EVENT("is waiting for an event"),
    CHILD("is waiting for its child"),
    RETRY("is waiting for attempt 2");

    final String text;

    Activity(String text) {
      this.text = text;
    }
  }

  private record Planned(String id, Activity activity, int ticks) {}

  /// The jobs that have been created and haven't started.
  private final Deque<Planned> waiting = new ArrayDeque<>();

  private int created;

  static IntStream seeds() {
    return IntStream.rangeClosed(1, Integer.getInteger("seeds", 10));
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void exactlyTheHoldersThatBlockAJobOrFailForAnHourAreReported(int seed) {
    Random random = new Random(seed * 7_919L);
    http.send(201, "PUT", "/queues/q", "{" + RULE.substring(1) + "}");
    while (created < JOBS || !waiting.isEmpty()) {
      if (waiting.isEmpty()) {
        submit(random);
      }
      hold(waiting.remove(), random);
    }
  }

  private void submit(Random random) {
    Activity activity = Activity.values()[random.nextInt(Activity.values().length)];
    // A job that fails for longer is reported first for that, and maybe again for its key.
    int ticks = random.nextInt(1, activity == Activity.RETRY ? TICKS_PER_HOUR + 1 : 8);
    Planned job = new Planned("job-" + created++, activity, ticks);
    String fields =
        WORKER
            + WatchedSchedule.LONG_LEASE
            + ",'concurrency_key':'k','hold_key':true,'payload':'%s'".formatted(job.id)
            + ",'retry':{'initial_backoff':'%1$s','max_backoff':'%1$s','jitter':'none'}"
                .formatted(duration(job));
    if (random.nextBoolean()) {
      create(job.id, "'delay':'0s'" + fields);
    } else {
      create(job.id, "'manual':true" + fields);
      http.send(202, "POST", "/jobs/" + job.id + "/trigger", "");
    }
    http.advance(1);
    waiting.add(job);
  }

  private static String duration(Planned job) {
    return job.ticks * TICK_MINUTES + "m";
  }

  private void hold(Planned job, Random random) {
    JsonObject lease = begin(job, worker.take(job.id));
    int blockedTicks = 0;
    for (int tick = 1; tick <= job.ticks; tick++) {
      while (created < JOBS && random.nextInt(4) == 0) {
        submit(random);
      }
      minutes(TICK_MINUTES);
      blockedTicks += waiting.isEmpty() || job.activity == Activity.RUN ? 0 : 1;
      boolean isReported = (job.activity == Activity.RETRY ? tick : blockedTicks) == TICKS_PER_HOUR;
      check(job, isReported);
    }
    if (job.activity == Activity.CHILD) {
      worker.complete(lease);
    }
    worker.complete(job.activity == Activity.RUN ? lease : worker.take(job.id));
  }

  /// Returns the lease that stays open, if there is one.
  private JsonObject begin(Planned job, JsonObject lease) {
    switch (job.activity) {
      case RUN -> {}
      case SLEEP -> worker.sleep(lease, duration(job));
      case EVENT ->
          http.report(
              200, lease, "suspend", "{'waits':[{'event':'e','timeout':'" + duration(job) + "'}]}");
      case RETRY -> http.report(200, lease, "fail", "");
      case CHILD -> {
        worker.children(lease, WORKER + WatchedSchedule.LONG_LEASE, "child");
        worker.awaitChildren(lease);
        return worker.take("child");
      }
    }
    return lease;
  }

  private void check(Planned job, boolean isReported) {
    List<String> reported = new ArrayList<>();
    for (JsonObject body : received()) {
      if (!body.getString("event").equals("recovered")) {
        String text = body.getString("text");
        reported.add(body.getString("event") + " " + body.getString("job_id"));
        assertTrue(text.contains(job.activity.text), text);
        assertEquals(!waiting.isEmpty(), text.contains("concurrency_key \"k\""), text);
      }
    }
    assertEquals(isReported ? List.of("overdue " + job.id) : List.of(), reported, job::toString);
  }
}
