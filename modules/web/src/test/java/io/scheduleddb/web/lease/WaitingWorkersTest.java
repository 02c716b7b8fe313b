package io.scheduleddb.web.lease;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.lease.LeaseRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class WaitingWorkersTest {
  private final WaitingWorkers workers = new WaitingWorkers();

  private WaitingWorkers.Poll add(String queue, String handler, @Nullable String requestId) {
    return workers.add(new LeaseRequest(queue, List.of(handler), "w", 2, requestId));
  }

  private List<WaitingWorkers.Poll> idle(int count, String handler) {
    List<WaitingWorkers.Poll> polls =
        IntStream.range(0, count).mapToObj(_ -> add("q", handler, null)).toList();
    polls.forEach(poll -> assertFalse(poll.idle().isDone()));
    return polls;
  }

  private static long awake(List<WaitingWorkers.Poll> polls) {
    return polls.stream().filter(poll -> poll.idle().isDone()).count();
  }

  @Test
  void aSignalWakesOnePollForEachSetOfHandlers() {
    List<WaitingWorkers.Poll> resizing = idle(100, "resize");
    List<WaitingWorkers.Poll> mailing = idle(100, "mail");
    WaitingWorkers.Poll elsewhere = add("other", "mail", null);
    workers.signal("q");
    assertEquals(1, awake(resizing));
    assertEquals(1, awake(mailing));
    assertTrue(resizing.getFirst().idle().isDone(), "the longest waiting poll is first");
    assertFalse(elsewhere.idle().isDone());
  }

  @Test
  void aPollPassesTheSignalOnOnlyIfWorkMayBeLeft() {
    for (int leased = 0; leased <= 2; leased++) {
      List<WaitingWorkers.Poll> polls = idle(5, "h");
      workers.signal("q");
      assertTrue(polls.getFirst().resume());
      polls.getFirst().leased(leased);
      polls.getFirst().close();
      List<WaitingWorkers.Poll> others = polls.subList(1, 5);
      assertEquals(leased, awake(others));
      others.forEach(WaitingWorkers.Poll::close);
    }
  }

  @Test
  void aPollThatEndsWithoutUsingItsSignalPassesItOn() {
    List<WaitingWorkers.Poll> polls = idle(2, "h");
    workers.signal("q");
    polls.getFirst().close();
    assertTrue(polls.getLast().idle().isDone());
  }

  @Test
  void aPollThatIsLookingForWorkMissesNoSignalButAnIdleOneIsPreferred() {
    WaitingWorkers.Poll looking = add("q", "h", null);
    List<WaitingWorkers.Poll> idle = idle(1, "h");
    workers.signal("q");
    assertEquals(1, awake(idle));
    workers.signal("q");
    assertTrue(looking.idle().isDone());
  }

  @Test
  void everyRepeatWaitsUntilTheOriginalHasEnded() {
    WaitingWorkers.Poll original = add("q", "h", "r");
    original.awaitEarlier(Duration.ZERO);
    for (int i = 0; i < 2; i++) {
      try (WaitingWorkers.Poll repeat = add("q", "h", "r")) {
        assertThrows(ProblemException.class, () -> repeat.awaitEarlier(Duration.ZERO));
      }
    }
    WaitingWorkers.Poll last = add("q", "h", "r");
    original.close();
    last.awaitEarlier(Duration.ZERO);
  }

  @Test
  void aRepeatedPollEndsTheOriginal() {
    WaitingWorkers.Poll original = add("q", "h", "r");
    WaitingWorkers.Poll other = add("q", "h", "s");
    add("q", "h", "r");
    assertTrue(original.idle().isDone());
    assertFalse(original.resume());
    assertFalse(other.idle().isDone());
  }

  @Test
  void aRetryWakesOnlyAnotherWorkerThatOffersItsHandler() {
    WaitingWorkers all = new WaitingWorkers();
    LeaseRequest broken = new LeaseRequest("q", List.of("h"), "broken", 1, null);
    try (var same = all.add(broken);
        var unrelated = all.add(new LeaseRequest("q", List.of("other"), "second", 1, null))) {
      assertFalse(all.wakeOther(broken, "h"));

      try (var healthy = all.add(new LeaseRequest("q", List.of("h"), "healthy", 1, null))) {
        assertTrue(all.wakeOther(broken, "h"));
        assertTrue(healthy.idle().isDone());
        assertFalse(same.idle().isDone() || unrelated.idle().isDone());
      }
    }
  }
}
