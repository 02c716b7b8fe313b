package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.scheduler.ScenarioJob.Kind;
import io.scheduleddb.scheduler.ScenarioJob.Operation;
import io.scheduleddb.testkit.checker.ManualTable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Runs every cell of the table in `docs/reference/phases.md` for every target. The operation takes
/// place in the first ten seconds. Left alone, an execution starts then or around second 35, a new
/// time is around second 65, and a pause ends at second 90.
@Tag("extended")
class PhaseTableTest {
  enum Phase {
    SCHEDULED,
    WAITING,
    RELEASED,
    RUNNING,
    SUSPENDED,
    IN_BACKOFF,
    FINISHED
  }

  enum Row {
    PAUSE,
    CANCEL,
    CANCEL_EXECUTION,
    TRIGGER,
    POSTPONE,
    CHANGE_PAYLOAD,
    DEBOUNCE,
    RETRY_NOW,
    REDELIVER
  }

  @TempDir Path directory;
  private Simulation simulation;
  private ObservedJob observed;
  private ScenarioJob job;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private ScenarioJob define(Kind kind, boolean recurring) {
    observed = new ObservedJob(simulation, kind, recurring);
    job = observed.job;
    return job;
  }

  static List<Arguments> cells() throws IOException {
    List<List<String>> rows =
        ManualTable.rows(Path.of("../../docs/reference/phases.md"), "Effects");
    assertEquals(Row.values().length, rows.size());
    List<Arguments> cells = new ArrayList<>();
    Iterator<List<String>> lines = rows.iterator();
    for (Row row : Row.values()) {
      Iterator<String> effects = lines.next().iterator();
      for (Phase phase : Phase.values()) {
        String effect = effects.next();
        for (Kind kind :
            phase == Phase.RELEASED || phase == Phase.SUSPENDED
                ? List.of(Kind.WORKER)
                : List.of(Kind.values())) {
          cells.add(Arguments.of(row, phase, kind, effect));
        }
      }
    }
    return cells;
  }

  @ParameterizedTest(name = "{0} {1} {2}: {3}")
  @MethodSource("cells")
  void theOperationHasTheDocumentedEffect(Row row, Phase phase, Kind kind, String effect) {
    define(kind, false);
    reach(phase, kind);
    observed.starts.clear();
    assertEquals(effect.equals("409") ? Problem.Kind.CONFLICT : null, perform(row));
    if (phase == Phase.RUNNING) {
      observed.fail();
    }
    job.perform(Operation.RESUME_QUEUE);
    observed.workUntil(90);
    job.perform(Operation.RESUME);
    observed.workUntil(95);
    assertEquals(
        expectedStarts(effect, phase),
        observed.starts.stream().map(PhaseTableTest::period).toList());
    assertEquals(expectedOutcomes(effect), observed.outcomes());
    String payload = row == Row.CHANGE_PAYLOAD || row == Row.DEBOUNCE ? "2" : "1";
    observed.starts.forEach(start -> assertEquals(payload, start.payload()));
  }

  private void reach(Phase phase, Kind kind) {
    assertTrue(job.dueIn(phase == Phase.SCHEDULED ? 35 : 2).put());
    switch (phase) {
      case SCHEDULED -> observed.idle(3);
      case WAITING -> {
        if (kind != Kind.WORKER) {
          job.perform(Operation.PAUSE_QUEUE);
        }
        observed.idle(3);
      }
      case RELEASED -> {
        observed.start(3);
        observed.report(new LeaseReport.Release(Duration.ofSeconds(30), null));
      }
      case RUNNING -> observed.start(3);
      case SUSPENDED -> {
        observed.start(3);
        observed.report(new LeaseReport.Snooze(Duration.ofSeconds(30), null));
      }
      case IN_BACKOFF -> {
        observed.start(3);
        observed.fail();
      }
      case FINISHED -> observed.workUntil(4);
    }
  }

  private Problem.@Nullable Kind perform(Row row) {
    Duration minute = Duration.ofMinutes(1);
    return switch (row) {
      case POSTPONE -> put(job.dueIn(60));
      case CHANGE_PAYLOAD -> put(job.set(JobSchema.PAYLOAD, "2"));
      case DEBOUNCE ->
          put(
              job.withoutSchedule()
                  .set(JobSchema.DELAY, minute)
                  .set(JobSchema.MAX_DELAY, minute)
                  .set(JobSchema.PAYLOAD, "2"));
      // The service would wait for the aborted call, which needs the simulation to advance.
      case CANCEL_EXECUTION ->
          simulation.apply(
                      new ManualRunCommand.CancelExecution(
                          ObservedJob.ID,
                          ((Schedule.Once) simulation.job("job").spec().schedule()).due(),
                          "cancelled",
                          List.of()))
                  instanceof Reply.Refused(Problem problem)
              ? problem.kind()
              : null;
      case PAUSE, CANCEL, TRIGGER, RETRY_NOW, REDELIVER ->
          job.perform(Operation.valueOf(row.name()));
    };
  }

  private static Problem.@Nullable Kind put(ScenarioJob job) {
    return job.put() ? null : Problem.Kind.INVALID_REQUEST;
  }

  private static String period(ObservedJob.Start start) {
    return List.of("now", "as planned", "at the new time", "after the resume")
        .get((int) start.second() / 30);
  }

  private static List<String> expectedStarts(String effect, Phase phase) {
    List<String> usual =
        switch (phase) {
          case WAITING -> List.of("now");
          case SCHEDULED, RELEASED, RUNNING, SUSPENDED, IN_BACKOFF -> List.of("as planned");
          case FINISHED -> List.of();
        };
    return switch (effect) {
      case "409", "Continues", "No effect", "Gets the payload", "Its retry gets the payload" ->
          usual;
      case "Waits for the resume", "Its retry waits for the resume" -> List.of("after the resume");
      case "Cancelled", "Not retried" -> List.of();
      case "Starts now" -> List.of("now");
      case "Moves", "Superseded" -> List.of("at the new time");
      case "Another starts now" -> Stream.concat(Stream.of("now"), usual.stream()).toList();
      case "Another follows" -> Collections.nCopies(2, usual.getFirst());
      case "Another is scheduled" ->
          Stream.concat(usual.stream(), Stream.of("at the new time")).toList();
      default -> throw new AssertionError("unknown effect: " + effect);
    };
  }

  private static List<Outcome> expectedOutcomes(String effect) {
    return switch (effect) {
      case "Cancelled", "Not retried" -> List.of(Outcome.CANCELLED);
      case "Superseded" -> List.of(Outcome.CANCELLED, Outcome.COMPLETED);
      default -> Collections.nCopies(effect.startsWith("Another") ? 2 : 1, Outcome.COMPLETED);
    };
  }
}
