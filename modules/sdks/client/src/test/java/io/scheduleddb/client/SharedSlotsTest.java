package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(30)
class SharedSlotsTest {
  private static final Duration WAIT = Duration.ofSeconds(5);

  private final SharedSlots slots = new SharedSlots(4, 1, 4);
  private final PollSlots jobs = slots.new Group(4, false).newClaim();
  private final PollSlots other = slots.new Group(4, false).newClaim();
  private final PollSlots reserved = slots.new Group(4, true).newClaim();

  /** Runs a poll that gets all the leases that it asks for, and returns how many can start. */
  private static int lease(PollSlots lane) throws InterruptedException {
    int asked = lane.take();
    return lane.admit(asked, asked);
  }

  @Test
  void anIdlePollHoldsNoSlotAndTheReserveIsPartOfTheTotal() throws Exception {
    assertEquals(1, other.take());
    assertEquals(3, lease(jobs) + lease(jobs));
    assertEquals(0, other.admit(1, 1));
    assertEquals(1, lease(reserved));
    assertEquals(0, lease(slots.new Group(4, true).newClaim()));
  }

  @Test
  void lanesWithWorkShareThePrefetchLimit() throws Exception {
    assertEquals(1, lease(jobs));
    assertEquals(List.of(true, false), List.of(jobs.mayPrefetch(), other.mayPrefetch()));
    PrefetchLimit limit = new PrefetchLimit(8);
    assertEquals(List.of(6, 2, 0), List.of(limit.take(6), limit.take(6), limit.take(6)));
    limit.give(2);
    assertEquals(2, limit.take(6));
  }

  @Test
  void aFailingPollGivesItsSlotsBack() throws Exception {
    assertEquals(1, lease(jobs));
    assertEquals(2, jobs.take());
    assertEquals(Duration.ZERO, jobs.maxWait(WAIT));
    jobs.pollFailed();
    assertEquals(2, lease(other) + lease(other));
  }

  @Test
  void aLaneThatHasReleasedALeaseWaitsForItWithASlot() throws Exception {
    assertEquals(3, lease(jobs) + lease(jobs));
    assertEquals(0, lease(other));
    jobs.handlerLeft();
    slots.freeSlot();
    assertEquals(1, other.take());
    assertEquals(Duration.ofSeconds(1), other.maxWait(WAIT));
    assertEquals(0, lease(slots.new Group(4, false).newClaim()));
    assertEquals(1, other.admit(1, 1));
  }

  @Test
  @Tag("extended")
  void aLaneDoesNotHoldItsSlotLongerForReleasingDifferentExecutions() throws Exception {
    assertEquals(3, lease(jobs) + lease(jobs));
    assertEquals(0, lease(other));
    // If each release doubled the time, the lane would hold its slot beyond this test's timeout.
    for (int i = 0; i < 7; i++) {
      other.released("job@" + i);
    }
    jobs.handlerLeft();
    slots.freeSlot();
    assertEquals(1, other.take());
    while (other.admit(1, 0) == 0) {
      Thread.sleep(50);
    }
    assertEquals(WAIT, other.maxWait(WAIT));
  }
}
