package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.lease.LeaseReport;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import io.scheduleddb.testkit.simulation.SimulatedCallSender;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Requests replace one job with `delay`. Each call takes 20 seconds.
class DebounceTest {
  @TempDir Path directory;
  private Simulation simulation;
  private int requests;
  private final JobValues job =
      new JobValues()
          .set(JobSchema.ID, "digest")
          .set(JobSchema.WEBHOOK_URL, "http://receiver.test/")
          .set(JobSchema.DELAY, Duration.ofSeconds(5))
          .set(JobSchema.MAX_DELAY, Duration.ofSeconds(12));

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.receiver = _ -> new SimulatedCallSender.Response(200, Duration.ofSeconds(20));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private void requestAt(int... seconds) {
    for (int second : seconds) {
      advanceTo(second);
      replace(job.copy().set(JobSchema.PAYLOAD, Integer.toString(++requests)));
    }
  }

  private void replace(JobValues values) {
    simulation.ask(jobs ->
        jobs.replace(new JobDraft(values, null, null, NamespaceName.DEFAULT), Precondition.none()));
  }

  private void advanceTo(int second) {
    simulation.advance(Duration.between(simulation.now(), Simulation.in(second)));
  }

  /// Returns each call as the number of its request and its scheduled second.
  private List<String> calls() {
    advanceTo(200);
    return simulation.deliveries().stream()
        .map(call ->
            call.target().payload()
                + "@"
                + Duration.between(Simulation.in(0), call.due()).toSeconds())
        .toList();
  }

  static Stream<List<String>> examples() throws IOException {
    return Files.readAllLines(Path.of("src/test/resources/debounce-cases.md")).stream()
        .filter(line -> line.matches("\\|[^|]+\\| \\d+ \\|.*"))
        .map(line -> Stream.of(line.substring(1).split("\\|")).map(String::strip).toList());
  }

  @ParameterizedTest
  @MethodSource("examples")
  @Tag("extended")
  void theExamplesInTheManualHold(List<String> row) {
    job.set(JobSchema.DELAY, Duration.ofSeconds(Long.parseLong(row.get(1))));
    job.set(
        JobSchema.MAX_DELAY,
        row.get(2).equals("-") ? null : Duration.ofSeconds(Long.parseLong(row.get(2))));
    requestAt(Stream.of(row.get(3).split(" ")).mapToInt(Integer::parseInt).toArray());
    assertEquals(row.get(4), String.join(" ", calls()).replaceAll("\\d+@", ""));
  }

  @Test
  void aSteadyStreamIsDeliveredOncePerMaxDelay() {
    requestAt(1, 4, 7, 10, 12, 14, 17, 20, 23, 25);
    assertEquals(List.of("5@13", "10@26"), calls());
  }

  @Test
  void theRoundSurvivesARestart() {
    requestAt(1, 4);
    simulation.crash();
    requestAt(8, 12);
    assertEquals(List.of("4@13"), calls());
  }

  /// The fourth request arrives before the new leader has the slot, so it ends the round shortly
  /// before its execution is due. The fifth must not withdraw that execution.
  @Test
  void maxDelayHoldsAcrossAFailover() {
    requestAt(1, 4, 8);
    advanceTo(11);
    simulation.crash();
    replace(job.copy().set(JobSchema.PAYLOAD, Integer.toString(++requests)));
    requestAt(12);
    assertEquals(List.of("5@13", "5@17"), calls());
  }

  @Test
  void requestsDuringACallCauseExactlyOneMore() {
    job.set(JobSchema.OVERLAP_POLICY, Policies.Overlap.QUEUE);
    requestAt(1, 7, 14, 21);
    assertEquals(List.of("1@6", "4@12"), calls());
  }

  @Test
  void theyAlsoDoSoWithoutMaxDelay() {
    job.set(JobSchema.OVERLAP_POLICY, Policies.Overlap.QUEUE).set(JobSchema.MAX_DELAY, null);
    requestAt(1, 7, 14, 21);
    assertEquals(List.of("1@6", "4@12"), calls());
  }

  @Test
  void changingAnotherFieldNeitherEndsTheRoundNorRepeatsTheCall() {
    JobValues renamed = job.copy().set(JobSchema.DELAY, null).set(JobSchema.MAX_DELAY, null);
    requestAt(1, 5);
    replace(renamed.set(JobSchema.TIMESTAMP, Simulation.in(10)).set(JobSchema.NAME, "a"));
    requestAt(9);
    advanceTo(60);
    replace(renamed.set(JobSchema.TIMESTAMP, Simulation.in(13)).set(JobSchema.NAME, "b"));
    assertEquals(List.of("3@13"), calls());
  }

  @Test
  void maxDelayRequiresADelayThatIsNotLonger() {
    job.set(JobSchema.MAX_DELAY, Duration.ofSeconds(4));
    assertEquals("/max_delay: PT4S must be at least the delay, PT5S", refusal());
    job.set(JobSchema.DELAY, null).set(JobSchema.TIMESTAMP, Simulation.in(9));
    assertEquals("/max_delay: is allowed only with delay", refusal());
  }

  private String refusal() {
    return assertThrows(ProblemException.class, () -> replace(job)).problem().detail();
  }

  @Test
  void aRequestDoesNotJoinAnExecutionThatWasReleasedWithACheckpoint() {
    job.set(JobSchema.WEBHOOK_URL, null).set(JobSchema.QUEUE, "work").set(JobSchema.HANDLER, "run");
    LeaseFixture workers = new LeaseFixture(simulation);
    requestAt(1);
    advanceTo(7);
    workers.report(workers.take(), new LeaseReport.Release(Duration.ZERO, "5"));
    requestAt(8);
    advanceTo(20);
    workers.report(workers.take(), LeaseFixture.COMPLETE);
    workers.advance(1);
    assertNull(workers.take().checkpoint());
  }
}
