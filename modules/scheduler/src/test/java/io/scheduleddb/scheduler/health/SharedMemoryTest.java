package io.scheduleddb.scheduler.health;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.log.LeaseCommand.QueueHandler;
import io.scheduleddb.scheduler.JobSamples;
import io.scheduleddb.scheduler.coordination.Inbox;
import io.scheduleddb.scheduler.coordination.WorkerPolls;
import io.scheduleddb.scheduler.policy.WorkerPresence;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The health check's memory is bounded, and no namespace can take all of it.
class SharedMemoryTest {
  private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

  private final WorkerPolls polls = new WorkerPolls();

  private void poll(String queue, int workers, List<String> handlers, Instant at) {
    for (int i = 0; i < workers; i++) {
      polls.note(new Inbox.Message.WorkerActive(queue, "w" + i, handlers), at);
    }
  }

  private Instant lastServed(String queue) {
    return new WorkerPresence(polls, new MemoryJobStore(new MemoryJobStore.Files()).reader())
        .lastSeen(new QueueHandler(queue, "h"), NOW);
  }

  @Test
  void manyPollsDisplaceOnlyTheStaleOnesOfOtherNamespaces() {
    poll("a/stale", 1, List.of("h"), NOW.minus(Duration.ofDays(2)));
    poll("a/q", 1, List.of("h"), NOW);
    poll("b/q", 2_100, List.of("h"), NOW);
    assertEquals(NOW, lastServed("a/q"));
    assertEquals(Instant.MIN, lastServed("a/stale"));
  }

  @Test
  void pollsAreLimitedByTheirSize() {
    poll("a/q", 1, List.of("h"), NOW);
    poll("a/large", 500, IntStream.range(0, 100).mapToObj(i -> "h".repeat(126) + i).toList(), NOW);
    assertEquals(Instant.MIN, lastServed("a/q"));
  }

  @Test
  void manyExecutionsLeaveRoomForThoseOfOtherNamespaces() {
    Sightings sightings = new Sightings();
    Job large = job("a/large");
    for (int i = 1; i <= 40_000; i++) {
      sightings.of(large, new SlotEntry(0, NOW, i, NOW, 1));
    }
    SlotEntry entry = new SlotEntry(0, NOW, 50_000, NOW, 1);
    Sightings.Seen seen = sightings.of(job("b/small"), entry);
    sightings.beginCheck();
    assertSame(seen, sightings.of(job("b/small"), entry));
  }

  private static Job job(String id) {
    return new Job(
        1,
        JobSamples.once(id, NOW).spec(),
        JobStatus.PENDING,
        NOW,
        0,
        NOW,
        NOW,
        1,
        null,
        null,
        null,
        Streak.NONE);
  }
}
