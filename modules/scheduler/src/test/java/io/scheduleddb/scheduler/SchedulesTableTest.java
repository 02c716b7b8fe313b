package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Policies.Guarantee;
import io.scheduleddb.api.job.Policies.Misfire;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.testkit.checker.ManualTable;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Runs the policy examples in `policy-cases.md`. Simulations begin at 12:00.
@Tag("extended")
class SchedulesTableTest {
  private static final Path DOCUMENT = Path.of("src/test/resources/policy-cases.md");
  static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("HH:mm:ss").withZone(ZoneOffset.UTC);
  private static final Duration MINUTE = Duration.ofMinutes(1);

  @TempDir Path directory;

  private static <E extends Enum<E>> E word(Class<E> type, String text) {
    return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
  }

  private void run(
      String id, Policies policies, Duration first, Duration outage, List<String> due) {
    try (Simulation simulation = new Simulation(directory.resolve(id), 1)) {
      simulation.advance(Duration.ofSeconds(1));
      simulation.receiver = delivery -> respond(delivery, first);
      simulation.apply(JobSamples.every("job", MINUTE, Simulation.START, policies, Bounds.NONE));
      simulation.advance(Duration.ofSeconds(29));
      if (!outage.isZero()) {
        simulation.sleep(outage);
        simulation.crash();
      }
      simulation.advance(
          Duration.between(simulation.now(), Simulation.START.plusSeconds(60L * due.size() + 59)));
      for (int i = 0; i < due.size(); i++) {
        assertEquals(due.get(i), describeResult(simulation, i), id + ", occurrence " + i);
      }
    }
  }

  private static SimulatedCallSender.Response respond(
      CallSender.Delivery delivery, Duration first) {
    boolean slow = delivery.due().equals(Simulation.START.plus(MINUTE));
    return new SimulatedCallSender.Response(200, slow ? first : Duration.ofSeconds(1));
  }

  private static String describeResult(Simulation simulation, int index) {
    Execution execution = simulation.history("job").get(index);
    String outcome = String.valueOf(execution.outcome()).toLowerCase(Locale.ROOT);
    if (execution.attempts().isEmpty()) {
      return outcome;
    }
    Instant start = execution.attempts().getFirst().result().startedAt();
    return TIME.format(start) + " " + outcome;
  }

  @Test
  void overlappingExecutionsEndAsTheTableSays() throws IOException {
    List<List<String>> rows = ManualTable.rows(DOCUMENT, "Overlap");
    assertEquals(5, rows.size());
    for (List<String> row : rows) {
      Overlap overlap = word(Overlap.class, row.getFirst());
      Duration first = Duration.parse(row.get(1));
      String id = "overlap" + overlap + first;
      assertTrue(directory.resolve(id).toFile().mkdir());
      run(
          id,
          new Policies(Misfire.FIRE_LAST, overlap, Guarantee.AT_LEAST_ONCE),
          first,
          Duration.ZERO,
          row.subList(2, row.size()));
    }
  }

  @Test
  void misfiresEndAsTheTableSays() throws IOException {
    List<List<String>> rows = ManualTable.rows(DOCUMENT, "Misfires");
    assertEquals(5, rows.size());
    for (List<String> row : rows) {
      Misfire misfire = word(Misfire.class, row.getFirst());
      @Nullable Duration maxAge = row.get(1).equals("–") ? null : Duration.parse(row.get(1));
      String id = "misfire" + misfire + maxAge;
      assertTrue(directory.resolve(id).toFile().mkdir());
      run(
          id,
          new Policies(misfire, Overlap.SKIP, Guarantee.AT_LEAST_ONCE, maxAge, 0),
          Duration.ofSeconds(1),
          Duration.ofMinutes(5),
          row.subList(2, row.size()));
    }
  }

  @Test
  void jitterSpreadsAsTheTableSays() throws IOException {
    List<List<String>> rows = ManualTable.rows(DOCUMENT, "Jitter");
    assertEquals(3, rows.size());
    for (List<String> row : rows) {
      JobSpec any = JobSamples.once(row.getFirst(), Simulation.START).spec();
      JobSpec spec =
          any.copy(it -> {
            it.id = new JobId(row.getFirst());
            it.metadata = new JobMetadata(null, null, any.labels());
            it.jitter = Duration.parse(row.get(1));
            it.exclude = JobExclusions.NOTHING;
            it.placement = QueuePlacement.NONE;
            it.notifications = JobNotifications.NONE;
          });
      assertEquals(row.get(3), spec.startOf(Instant.parse(row.get(2))).toString());
    }
  }
}
