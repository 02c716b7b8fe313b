package io.scheduleddb.scheduler;

import static io.scheduleddb.scheduler.Simulation.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.log.CalendarCommand.PutCalendar;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.ExecutionCommand.AdvanceJob;
import io.scheduleddb.api.log.JobCommand.CreateJob;
import io.scheduleddb.api.log.JobCommand.DeleteJob;
import io.scheduleddb.api.log.JobCommand.ReplaceJob;
import io.scheduleddb.api.log.LogFormat;
import io.scheduleddb.api.schedule.Bounds;
import io.scheduleddb.api.schedule.Exclusions;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schedule.Schedule;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A job that is due every ten seconds is marked for rescheduling, and is replaced or deleted
/// before the leader has rescheduled it.
class ReschedulingMarkTest {
  private static final JobExclusions CALENDAR = new JobExclusions(List.of("closed"), null);
  private static final JobExclusions NO_CALENDAR = new JobExclusions(List.of(), null);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
    simulation.apply(new PutCalendar("closed", Exclusions.none("UTC"), null));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  @Test
  void aJobFollowsItsCalendarAfterAReplacementThatKeepsItsSchedule() {
    createFromOlderCalendar("a");
    replace(spec("a", CALENDAR, "renamed"), in(600));
    simulation.advance(Duration.ofSeconds(25));
    assertEquals(List.of(in(10), in(20)), simulation.arrivals("a"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aJobKeepsItsRemainingExecutionsAfterAReplacementThatKeepsItsSchedule(boolean hasCalendar) {
    JobExclusions exclusions = hasCalendar ? CALENDAR : NO_CALENDAR;
    createBelowLimit("a", exclusions);
    replace(spec("a", exclusions, "renamed"), in(10));
    simulation.advance(Duration.ofSeconds(60));
    assertEquals(List.of(in(10), in(20), in(30)), simulation.arrivals("a"));
  }

  @Test
  void aNewScheduleRemovesTheMark() {
    long job = createBelowLimit("a", NO_CALENDAR);
    Schedule hourly = new Schedule.Every(Duration.ofHours(1), in(0));
    replace(spec("a", NO_CALENDAR, "first").copy(it -> it.schedule = hourly), in(3_600));
    assertFalse(isMarked(job));
  }

  @Test
  void deletingAJobRemovesItsMark() {
    long job = createBelowLimit("a", NO_CALENDAR);
    simulation.apply(new DeleteJob(new JobId("a")));
    assertFalse(isMarked(job));
  }

  /// The number of deleted jobs exceeds the number of marks that the leader reads at once.
  @ParameterizedTest
  @ValueSource(ints = {LogFormat.VERSION_1_0, LogFormat.VERSION_1_1})
  @Tag("extended")
  void deletedJobsDoNotPreventOthersFromBeingRescheduled(int format) {
    simulation.format = format;
    for (int i = 0; i < 300; i++) {
      createBelowLimit("deleted" + i, NO_CALENDAR);
      simulation.apply(new DeleteJob(new JobId("deleted" + i)));
    }
    createFromOlderCalendar("a");
    simulation.advance(Duration.ofSeconds(25));
    assertEquals(List.of(in(10), in(20)), simulation.arrivals("a"));
  }

  /// All replicas must have the same content during a rolling upgrade.
  @Test
  void entriesOfRelease10LeaveTheSameMarksAsInThatRelease() {
    simulation.format = LogFormat.VERSION_1_0;
    long replaced = createFromOlderCalendar("a");
    long deleted = createBelowLimit("b", NO_CALENDAR);
    replace(spec("a", CALENDAR, "renamed"), in(600));
    simulation.apply(new DeleteJob(new JobId("b")));
    assertFalse(isMarked(replaced));
    assertTrue(isMarked(deleted));
  }

  /// Creates a job through a proposer whose copy of the calendar still excludes ten minutes.
  private long createFromOlderCalendar(String id) {
    CreateJob create = new CreateJob(spec(id, CALENDAR, "first"), in(600), null, null);
    simulation.apply(Envelope.calendarChecked(0, create));
    return markedNumber(id);
  }

  /// Creates a job, and advances it as if its first execution were the last one that
  /// `max_occurrences` allows. That happens if another execution is missed at the same time.
  private long createBelowLimit(String id, JobExclusions exclusions) {
    simulation.apply(new CreateJob(spec(id, exclusions, "first"), in(10), null, null));
    simulation.apply(new AdvanceJob(simulation.job(id).number(), in(10), null));
    return markedNumber(id);
  }

  private long markedNumber(String id) {
    long job = simulation.job(id).number();
    assertTrue(isMarked(job));
    return job;
  }

  private boolean isMarked(long job) {
    return simulation.store().write(writer -> writer.calendars().needsRescheduling(job));
  }

  private void replace(JobSpec spec, Instant firstDue) {
    CreateJob job = new CreateJob(spec, firstDue, null, null);
    simulation.apply(new ReplaceJob(job, simulation.now(), List.of(), List.of(), List.of()));
    assertEquals(spec, simulation.job(spec.id().value()).spec());
  }

  private static JobSpec spec(String id, JobExclusions exclusions, String name) {
    JobSpec plain = JobSamples.every(id, Duration.ofSeconds(10), in(0)).spec();
    return plain.copy(it -> {
      it.bounds = new Bounds(null, null, 3);
      it.metadata = new JobMetadata(name, null, plain.labels());
      it.jitter = null;
      it.exclude = exclusions;
      it.placement = QueuePlacement.NONE;
      it.notifications = JobNotifications.NONE;
    });
  }
}
