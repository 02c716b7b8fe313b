package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobInterval;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Period;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Declarations of recurrence rules that were edited or have ended.
class RedeclaredScheduleTest {
  private Simulation simulation;

  @BeforeEach
  void start(@TempDir Path directory) {
    simulation = new Simulation(directory, 1);
  }

  @AfterEach
  void stop() {
    simulation.close();
  }

  private Job put(JobValues job) {
    JobDraft draft =
        new JobDraft(job.set(JobSchema.ID, "a"), "a", null, NamespaceName.DEFAULT).asDeclaration();
    return simulation.ask(jobs -> jobs.replace(draft, Precondition.none())).job();
  }

  private static JobValues rule(String rule) {
    return new JobValues().set(JobSchema.RRULE, "FREQ=" + rule);
  }

  private Duration shift(JobValues before, JobValues after) {
    Job first = put(before);
    simulation.sleep(Duration.ofDays(8));
    Job second = put(after);
    assertEquals(second.spec(), put(after).spec());
    return Duration.between(JobSchema.ANCHOR.of(first.spec()), JobSchema.ANCHOR.of(second.spec()));
  }

  @ParameterizedTest
  @CsvSource({
    "WEEKLY;INTERVAL=2;BYDAY=FR;BYHOUR=9, WEEKLY;INTERVAL=2;BYDAY=FR;BYHOUR=10, 0",
    "MONTHLY;BYHOUR=9, MONTHLY;INTERVAL=1;BYHOUR=10, 0",
    "DAILY;INTERVAL=3;COUNT=9, DAILY;INTERVAL=3;COUNT=20, 0",
    "DAILY;COUNT=3, DAILY;COUNT=2, 8",
    "WEEKLY;INTERVAL=2, WEEKLY;INTERVAL=3, 8",
    "WEEKLY, MONTHLY, 8"
  })
  void anEditKeepsTheAnchorOfTheSameSeries(String before, String after, int days) {
    assertEquals(days, shift(rule(before), rule(after)).toDays());
  }

  @Test
  void aRuleKeepsItsLocalStartInAnotherZone() {
    assertEquals(
        Duration.ofHours(-9),
        shift(rule("WEEKLY"), rule("WEEKLY").set(JobSchema.TIME_ZONE, "Asia/Tokyo")));
  }

  @Test
  void aCalendarIntervalKeepsItsAnchorInAnotherZone() {
    JobValues job =
        new JobValues().set(JobSchema.INTERVAL, new JobInterval.Civil(Period.ofWeeks(2)));
    assertEquals(Duration.ZERO, shift(job, job.copy().set(JobSchema.TIME_ZONE, "Asia/Tokyo")));
  }

  @Test
  void aScheduleThatHasEndedIsStoredButAnImpossibleOneIsRejected() {
    assertThrows(ProblemException.class, () -> put(rule("YEARLY;BYMONTH=2;BYMONTHDAY=30")));
    assertTrue(put(rule("DAILY;UNTIL=20200101")).isDeclarationMarker());
    assertTrue(
        put(rule("DAILY;COUNT=3").set(JobSchema.ANCHOR, Simulation.in(-900_000)))
            .isDeclarationMarker());
    assertEquals(JobStatus.PENDING, put(rule("DAILY")).status());
    assertThrows(ProblemException.class, () -> put(rule("DAILY;UNTIL=20200101")));
  }
}
