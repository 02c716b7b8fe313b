package io.scheduleddb.testkit.promises;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.testkit.model.LeaseModel;
import io.scheduleddb.testkit.store.MemoryJobStore;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Priority 3 starts while priority 5 waits with the key `k`. Each case adds one more execution.
class PrioritiesAreStrictTest {
  private static final Instant DUE = Instant.parse("2026-06-01T12:00:00Z");
  private static final Instant EARLIER = DUE.minusSeconds(1);
  private static final Queue QUEUE =
      Queue.unlimited("q")
          .copy(it -> {
            it.order = new Queue.Order(true, true);
            it.keyConcurrency = 0;
          });

  @Test
  void allowsWaitingForAnEarlierEqualOrHigherPriorityOfTheKey() {
    assertDoesNotThrow(() -> startWithUnqueued(5, "k", EARLIER));
    assertDoesNotThrow(() -> startWithUnqueued(6, "k", EARLIER));
  }

  @Test
  void rejectsWaitingForALowerPriorityAnotherKeyOrALaterExecution() {
    assertThrows(BrokenPromiseException.class, () -> startWithUnqueued(4, "k", EARLIER));
    assertThrows(BrokenPromiseException.class, () -> startWithUnqueued(5, "other", EARLIER));
    assertThrows(BrokenPromiseException.class, () -> startWithUnqueued(5, "k", DUE.plusSeconds(1)));
  }

  @Test
  void rejectsWaitingForAnExecutionThatHasStarted() {
    QueueTicket leased = ticket(2, 5, "k", EARLIER, Stage.LEASED);

    assertThrows(BrokenPromiseException.class, () -> startWith(leased));
  }

  private static void startWithUnqueued(int priority, String key, Instant due) {
    startWith(ticket(2, priority, key, due, Stage.AHEAD));
  }

  private static void startWith(QueueTicket other) {
    QueueTicket waiting = ticket(1, 5, "k", DUE, Stage.KEY);
    OrderPromise.Start start = new OrderPromise.Start(3, new QueuePlacement("q", 3, null), DUE);
    OrderPromise.Step step =
        new OrderPromise.Step(QUEUE, List.of(start), List.of(waiting), List.of(waiting, other));
    try (MemoryJobStore store = new MemoryJobStore(new MemoryJobStore.Files())) {
      new PrioritiesAreStrict().stepped(step, new LeaseModel(), store.reader());
    }
  }

  private static QueueTicket ticket(long job, int priority, String key, Instant due, Stage stage) {
    QueuePlacement placement = new QueuePlacement("q", priority, key);
    return new QueueTicket(
        job, due, placement, due, due, stage, false, new QueueTicket.Work("h", null));
  }
}
