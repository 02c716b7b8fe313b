package io.scheduleddb.scheduler.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.JobCommand;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class JobLocksTest {
  private static final JobId JOB = new JobId("j");
  private static final Instant DUE = Instant.parse("2026-01-01T00:00:00Z");

  private final JobLocks jobLocks = new JobLocks();

  private static SlotEntry entry(Instant due) {
    return new SlotEntry(1, due, 7, due, 1);
  }

  private Command prepared() {
    return jobLocks.prepare(new JobCommand.CancelJob(JOB, null, List.of()));
  }

  @Test
  void aCommandEitherListsACallAsInFlightOrPreventsIt() {
    assertTrue(jobLocks.start(JOB, null, entry(DUE)));
    Command cancel = prepared();
    assertEquals(new JobCommand.CancelJob(JOB, null, List.of(DUE)), cancel);
    assertFalse(jobLocks.start(JOB, null, entry(DUE.plusSeconds(1))));
    jobLocks.unlock(cancel);
    assertTrue(jobLocks.start(JOB, null, entry(DUE.plusSeconds(1))));
  }

  @Test
  void releasesOnlyItsOwnLock() {
    Command givenUp = prepared();
    Command other = prepared();
    jobLocks.unlock(givenUp);
    jobLocks.unlock(givenUp);
    assertFalse(jobLocks.start(JOB, null, entry(DUE)), "the other still holds the job");
    jobLocks.unlock(other);
    assertTrue(jobLocks.start(JOB, null, entry(DUE)));
  }

  @Test
  void forgetsSettledCommands() {
    assertTrue(jobLocks.start(JOB, null, entry(DUE)));
    assertTrue(jobLocks.calls().isInFlight(JOB, DUE));
    jobLocks.calls().settled(entry(DUE));
    assertFalse(jobLocks.calls().isInFlight(JOB, DUE));
    assertEquals(new JobCommand.CancelJob(JOB, null, List.of()), prepared());
  }
}
