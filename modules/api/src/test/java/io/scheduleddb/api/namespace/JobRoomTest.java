package io.scheduleddb.api.namespace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.JobStatus;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class JobRoomTest {
  private static final Map<JobStatus, Long> TEN_JOBS =
      Map.of(JobStatus.PENDING, 5L, JobStatus.FAILED, 3L, JobStatus.CANCELLED, 2L);

  @Test
  void jobsOfEveryStatusTakeRoom() {
    JobRoom room = JobRoom.of(12, TEN_JOBS, Set.of(JobStatus.CANCELLED));
    assertTrue(room.fits(2));
    assertEquals(1, room.excess(3));
  }

  @Test
  void purgingMustAlsoRemoveAnEarlierExcess() {
    JobRoom room = JobRoom.of(9, TEN_JOBS, Set.of(JobStatus.COMPLETED, JobStatus.CANCELLED));
    assertTrue(room.fitsAfterPurge(1));
    assertFalse(room.fitsAfterPurge(2));
  }
}
