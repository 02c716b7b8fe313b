package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.NotificationDestination;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.IncidentCommand.OverdueGroup;
import io.scheduleddb.api.log.IncidentCommand.ReportBacklog;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.simulation.SimulatedCallSender.Response;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// One-time jobs that exceed the `overdue_after` of their queue, which has no worker.
class OverdueBacklogTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new Response(200, Duration.ofMillis(3));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void createQueue(String queue, int jobs) {
    var rule = new NotificationRule(1, new NotificationDestination("http://alarms.test/"), LIMIT);
    simulation.apply(
        new QueueCommand.PutQueue(
            Queue.unlimited(queue).copy(it -> it.notifications = new JobNotifications(rule, null)),
            false));
    for (int i = 0; i < jobs; i++) {
      enqueue(queue, queue + i);
    }
  }

  private void enqueue(String queue, String id) {
    JobCommand.CreateJob create = JobSamples.once(id, simulation.now());
    simulation.post(
        create.with(
            create
                .spec()
                .copy(it -> {
                  it.target = LeaseFixture.worker("h");
                  it.placement = new QueuePlacement(queue, QueuePlacement.USUAL_PRIORITY, null);
                })));
  }

  private List<Object> events() {
    return simulation.deliveries().stream()
        .<Object>map(call -> Json.object(String.valueOf(call.target().payload())).get("event"))
        .toList();
  }

  private void assertLastDigestCounts(int count) {
    String payload = simulation.deliveries().getLast().target().payload();
    assertTrue(payload.matches(".*\"count\":" + count + "\\b.*"), payload);
  }

  private Reply report(long job) {
    return simulation.apply(
        new ReportBacklog(
            "mail", LIMIT, simulation.now(), List.of(new OverdueGroup(job, in(0), 1))));
  }

  @Test
  void anotherOverdueJobIsReportedWithTheFirstAfterAnHour() {
    createQueue("mail", 1);
    simulation.advance(Duration.ofMinutes(8));
    enqueue("mail", "later");
    simulation.advance(Duration.ofMinutes(50));
    assertEquals(List.of("overdue"), events());

    simulation.advance(Duration.ofMinutes(12));

    assertEquals(List.of("overdue", "digest"), events());
    assertLastDigestCounts(2);
  }

  @Test
  void anUnchangedBacklogIsReportedOnce() {
    createQueue("mail", 3);

    simulation.advance(Duration.ofMinutes(70));

    assertEquals(List.of("digest"), events());
    assertLastDigestCounts(3);
  }

  @Test
  void aRepeatedReportIsIgnored() {
    createQueue("mail", 1);
    simulation.advance(Duration.ofMinutes(8));

    assertEquals(new Reply.Stale(), report(simulation.job("mail0").number()));

    simulation.advance(Duration.ofMinutes(1));
    assertEquals(List.of("overdue"), events());
  }

  @Test
  void aReportOfAMissingJobDoesNotDelayTheNextOne() {
    createQueue("mail", 1);
    simulation.advance(Duration.ofSeconds(1));

    assertEquals(new Reply.Stale(), report(simulation.job("mail0").number() + 1));

    simulation.advance(Duration.ofMinutes(8));
    assertEquals(List.of("overdue"), events());
  }

  @Test
  @Tag("extended")
  void aLargeBacklogGivesOneDigestAndDelaysNoOtherQueue() {
    createQueue("large", 8_000);
    createQueue("small", 1);

    simulation.advance(Duration.ofMinutes(8));

    assertEquals(List.of("overdue", "digest"), events());
    assertLastDigestCounts(8_000);
  }
}
