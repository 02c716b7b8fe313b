package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.lease.LeaseStatus;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.StoredLease.Phase;
import io.scheduleddb.api.namespace.Quota;
import io.scheduleddb.api.store.LeaseStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The [JobStore] contract for leases and the tickets that wait for workers.
class LeaseStoreTest extends StoreContract {
  static StoredLease lease(long job, String requestId, int expires) {
    return lease(job, at(60), requestId, expires);
  }

  static StoredLease lease(long job, Instant due, String requestId, int expires) {
    LeaseTerms terms = new LeaseTerms(Duration.ofHours(1), Duration.ofMinutes(1));
    return new StoredLease(
        job,
        due,
        2,
        4_711,
        new StoredLease.Holder("n1", "mail", "send", "w1", requestId, false, true),
        new StoredLease.Timing(
            at(61), at(62), at(expires), terms, Duration.ofMillis(-2), Duration.ofSeconds(1)),
        new StoredLease.Progress(0.0, "", "{}"),
        Phase.OPEN);
  }

  private static QueueTicket ready(long job, String queue, String handler, int since) {
    return ready(job, at(60), queue, handler, since);
  }

  static QueueTicket ready(long job, Instant due, String queue, String handler, int since) {
    return new QueueTicket(
        job,
        due,
        new QueuePlacement(queue, 5, null),
        at(since),
        at(since),
        Stage.READY,
        false,
        new QueueTicket.Work(handler, job % 2 == 0 ? at(100 - since) : null));
  }

  @Test
  void onlyOpenLeasesAreListedCountedAndExpired() {
    StoredLease late = lease(1, "r-1", 90);
    StoredLease early = lease(2, "r-2", 80).in(Phase.CANCELLING);
    StoredLease ended = lease(3, "r-1", 70).in(Phase.EXPIRED);
    insert(StoreSamples.once(1), StoreSamples.once(2), StoreSamples.once(3));
    write(writer -> List.of(late, early, ended).forEach(writer.leases()::put));
    LeaseStore.Reader leases = store.reader().leases();
    assertEquals(ended, leases.lease(3, at(60)));
    assertEquals(List.of(early, late), leases.expiring(9));
    assertEquals(List.of(late), leases.requested("mail", "r-1"));
    assertEquals(2, leases.count("mail"));
    assertEquals(List.of(Queue.unlimited("mail")), store.reader().queues().monitored(9));
    assertEquals(
        List.of(early),
        leases.open(NamespaceName.DEFAULT, new LeaseStatus.Position(1, at(60)), 9, 9));
    assertEquals(3, leases.limits("mail", new Quota(0, null, null, 5)).namespace().room());

    write(writer -> writer.delete(StoreSamples.once(3)));
    assertNull(leases.lease(3, at(60)));
  }

  @Test
  void theTicketsOfSeveralHandlersAreMergedInOrder() {
    List<QueueTicket> tickets =
        List.of(
            ready(1, "mail", "b", 1),
            ready(2, "mail", "a", 2),
            ready(3, "mail", "c", 3),
            ready(4, "mail", "b", 4),
            ready(5, "mail", "a", 5),
            ready(7, "team/mail", "a", 0),
            ready(9, "team2/mail", "a", 0),
            ready(11, "zip", "a", 0));
    write(writer -> {
      tickets.forEach(writer.queues()::put);
      assertEquals(List.of("mail", "zip"), writer.leases().readyQueues(NamespaceName.DEFAULT));
      assertEquals(List.of("team/mail"), writer.leases().readyQueues(new NamespaceName("team")));
    });
    LeaseStore.Reader leases = store.reader().leases();
    assertEquals(tickets.subList(0, 2), leases.ready("mail", List.of("a", "b"), 2));
    assertEquals(
        List.of(tickets.get(1), tickets.get(4)), leases.ready("mail", List.of("a", "z"), 9));
    assertEquals(List.of(tickets.get(3), tickets.get(1)), leases.ticketDeadlines(9));
    assertEquals(5, store.reader().queues().load("mail").waiting());
  }

  @Test
  void onlyTheFirstReadyQueuesOfANamespaceAreRead() {
    write(writer -> {
      for (int i = 1; i <= 50; i++) {
        writer.queues().put(ready(i, "team/q" + i, "a", 0));
      }
      writer.queues().put(ready(51, "team0", "a", 0));
      assertEquals(
          LeaseStore.Writer.MAX_READY_QUEUES,
          writer.leases().readyQueues(new NamespaceName("team")).size());
      assertEquals(List.of("team0"), writer.leases().readyQueues(NamespaceName.DEFAULT));
    });
  }
}
