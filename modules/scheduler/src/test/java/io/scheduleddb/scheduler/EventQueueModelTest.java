package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.lease.GrantedLease;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.lease.ReportResult;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Compares a handler that waits for one name in a loop with a list of what its waits must return,
/// while events with and without IDs arrive, are repeated, and waits time out.
///
/// `-Devents.seeds=1000-2000` runs other seeds.
@Tag("extended")
class EventQueueModelTest {
  private static final String SEEDS = System.getProperty("events.seeds", "1-10");
  private static final String TIMED_OUT = "timed out";

  @TempDir private Path directory;

  @Test
  void eachWaitGetsTheNextEventOnce() {
    String[] range = SEEDS.split("-", 2);
    try (Simulation simulation = new Simulation(directory, 1)) {
      for (long seed = Long.parseLong(range[0]); seed <= Long.parseLong(range[1]); seed++) {
        new History(new ParentFixture(simulation), seed).run();
      }
    }
  }

  private static final class History {
    private final ParentFixture fixture;
    private final JobId id;
    private final Random random;

    /// What the waits return, in order.
    private final List<String> expected = new ArrayList<>();

    private final Set<String> knownIds = new HashSet<>();
    private int useWithoutId;

    /// The lease, unless the handler waits.
    private @Nullable GrantedLease lease;

    History(ParentFixture fixture, long seed) {
      this.fixture = fixture;
      this.id = new JobId("seed-" + seed);
      this.random = new Random(seed);
    }

    void run() {
      fixture.create(id.value(), ParentFixture.job(null));
      lease = fixture.take();
      for (int i = 0; i < 25; i++) {
        if (random.nextBoolean()) {
          send(random.nextInt(4) == 0 ? null : "e" + random.nextInt(8), Integer.toString(i));
        } else if (lease != null) {
          await(lease);
        } else {
          fixture.workers().advance(6);
          expected.add(TIMED_OUT);
          resume();
        }
      }
      fixture.simulation().apply(new JobCommand.DeleteJob(id));
    }

    private void send(@Nullable String eventId, String value) {
      boolean isNew =
          eventId == null ? expected.stream().allMatch(TIMED_OUT::equals) : knownIds.add(eventId);
      boolean isLate = isNew && eventId == null && lease != null && !expected.isEmpty();
      String answer;
      try {
        StepService.Event event =
            fixture
                .simulation()
                .askServices(it ->
                    it.steps().sendEvent(id, null, "paid", value, eventId, Precondition.none()));
        answer = Boolean.toString(event.applied());
      } catch (ProblemException refusal) {
        answer = String.valueOf(refusal.problem().reason());
      }
      assertEquals(isLate ? "NOT_YET" : Boolean.toString(isNew), answer, id::value);
      if (isNew && !isLate) {
        expected.add(value);
        useWithoutId = eventId == null ? expected.size() : useWithoutId;
        if (lease == null) {
          resume();
        }
      }
    }

    /// Waits for the next event, as a handler does once it has consumed those that have arrived.
    private void await(GrantedLease current) {
      var wait =
          new LeaseReport.AwaitEvent(
              StepNames.of("paid", expected.size() + 1), Duration.ofSeconds(5));
      ReportResult result =
          fixture.workers().report(current, new LeaseReport.AwaitAny(List.of(wait), null));
      boolean isRefused = useWithoutId > 0 && useWithoutId == expected.size();
      assertEquals(isRefused, result instanceof ReportResult.Rejected, id::value);
      lease = isRefused ? current : null;
    }

    private void resume() {
      lease = fixture.take();
      StepList list = Objects.requireNonNull(lease.steps());
      assertEquals(
          expected,
          list.steps().stream()
              .sorted(Comparator.comparingInt(StoredStep::order))
              .map(step -> list.values().getOrDefault(step.name(), TIMED_OUT))
              .toList(),
          id::value);
    }
  }
}
