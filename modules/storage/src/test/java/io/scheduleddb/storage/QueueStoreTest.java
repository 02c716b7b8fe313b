package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.entry;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.ErrorFilter;
import io.scheduleddb.api.delivery.HistoryEntry;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.QueueTicket.Stage;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobMetadata;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.store.QueueStore;
import io.scheduleddb.api.store.QueueStore.Load;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// The [JobStore] contract for queues and their tickets.
class QueueStoreTest extends StoreContract {
  private static final Queue LIMITED =
      new Queue("mail", new Queue.Rate(7, Duration.ofMinutes(1)), 3, 2, true, "full");

  private void writeQueues(Consumer<QueueStore.Writer> work) {
    store.write(writer -> {
      work.accept(writer.queues());
      return true;
    });
  }

  private void put(QueueTicket... tickets) {
    writeQueues(queues -> {
      List.of(tickets).forEach(queues::put);
    });
  }

  private QueueStore.Reader reader() {
    return store.reader().queues();
  }

  @Test
  void keepsTheKeySettingsOfAQueueWithFewOrManyOverrides() {
    Queue.Rate rate = new Queue.Rate(5, Duration.ofSeconds(1), 2);
    for (int keys : List.of(1, KeyOverrides.MAX_KEYS, 0)) {
      Map<String, KeyOverrides.Limits> byKey = new HashMap<>();
      for (int i = 0; i < keys; i++) {
        byKey.put("ü".repeat(50) + i, new KeyOverrides.Limits(i, i % 2 == 0 ? rate : null));
      }
      Queue queue =
          LIMITED.copy(it -> {
            it.order = new Queue.Order(true, false);
            it.keyRate = rate;
            it.keyBackoff = Queue.KeyBackoff.RELEASE;
            it.keyOverrides = new KeyOverrides(byKey);
          });
      writeQueues(queues -> queues.settings().put(queue));
      assertEquals(queue, reader().queue("mail"));
    }
  }

  private static QueueTicket ticket(long job, QueuePlacement placement, int since, Stage stage) {
    return new QueueTicket(job, at(60), placement, at(since), at(since + 1), stage, job == 2);
  }

  private static QueuePlacement line(int priority, String key) {
    return new QueuePlacement("mail", priority, key);
  }

  private void insert(long number, QueuePlacement placement) {
    JobSpec spec = StoreSamples.once(number).spec();
    JobSpec inLine =
        spec.copy(it -> {
          it.metadata = new JobMetadata(null, null, spec.labels());
          it.jitter = null;
          it.exclude = JobExclusions.NOTHING;
          it.placement = placement;
          it.notifications = JobNotifications.NONE;
        });
    store.write(writer -> {
      writer.insert(StoreSamples.job(number, inLine), null);
      return true;
    });
  }

  @Test
  void keepsQueueSettingsUntilTheyAreRemoved() {
    assertNull(reader().queue("mail"));
    writeQueues(queues -> {
      queues.settings().put(Queue.unlimited("mail"));
      queues.settings().put(LIMITED);
    });
    assertEquals(LIMITED, reader().queue("mail"));
    writeQueues(queues -> {
      assertEquals(1, queues.settings().count());
      assertTrue(queues.settings().remove("mail"));
      assertFalse(queues.settings().remove("mail"));
    });
    assertNull(reader().queue("mail"));
  }

  @Test
  void theNextStartSurvivesChangingTheLimitsButNotRemovingThem() {
    writeQueues(queues -> {
      queues.settings().nextStart("mail", 5);
      assertEquals(0, queues.settings().nextStart("mail"));
      queues.settings().put(LIMITED);
      queues.settings().nextStart("mail", 5);
      queues.settings().put(Queue.unlimited("mail"));
      assertEquals(5, queues.settings().nextStart("mail"));
      queues.settings().remove("mail");
    });
    writeQueues(queues -> {
      queues.settings().put(LIMITED);
      assertEquals(0, queues.settings().nextStart("mail"));
    });
  }

  @Test
  void aQueueWithoutSettingsCanBeHeld() {
    writeQueues(queues -> {
      queues.settings().hold("mail", at(5));
      queues.settings().hold("mail", at(9));
      queues.settings().hold("sms", at(7));
      assertEquals(at(9), queues.settings().heldUntil("mail"));
    });
    assertNull(reader().queue("mail"));
    assertEquals(at(9), reader().load("mail").heldUntil());
    assertEquals(at(9), reader().standing(line(5, null), 1, at(1)).heldUntil());
    writeQueues(queues -> queues.settings().forgetHolds(at(9)));
    assertNull(reader().load("sms").heldUntil());
    assertEquals(at(9), reader().load("mail").heldUntil());
    writeQueues(queues -> queues.settings().hold("mail", null));
    assertNull(reader().load("mail").heldUntil());
  }

  @Test
  void listsTheQueuesOfJobsAndThoseWithSettingsByName() {
    insert(1, line(5, null));
    insert(2, new QueuePlacement("sms", 5, null));
    insert(3, QueuePlacement.NONE);
    insert(4, new QueuePlacement("sms", 5, null));
    writeQueues(queues -> {
      queues.settings().put(LIMITED);
      queues.settings().put(Queue.unlimited("fax"));
    });
    List<Queue> all = List.of(Queue.unlimited("fax"), LIMITED, Queue.unlimited("sms"));
    assertEquals(all, reader().queues("", 9));
    assertEquals(all.subList(1, 2), reader().queues("fax", 1));
    JobFilter filter =
        new JobFilter(
            Set.of(), null, Map.of(), Set.of("sms"), null, Set.of(), false, null, null, null);
    assertEquals(
        List.of(2L, 4L), store.reader().jobs(filter, 0, 9).stream().map(Job::number).toList());
    filter =
        new JobFilter(
            Set.of(),
            null,
            Map.of(),
            Set.of("sms", "mail", "fax"),
            null,
            Set.of(),
            false,
            null,
            null,
            null);
    assertEquals(
        List.of(1L, 2L, 4L), store.reader().jobs(filter, 0, 9).stream().map(Job::number).toList());
  }

  @Test
  void filtersFinishedExecutionsByQueue() {
    insert(1, line(5, null));
    insert(2, new QueuePlacement("sms", 5, null));
    insert(3, QueuePlacement.NONE);
    store.write(writer -> {
      for (long job = 1; job <= 3; job++) {
        writer.record(job, at(1), Outcome.FAILED, at(2), null);
      }
      return true;
    });
    var filter =
        new HistoryEntry.Filter(
            Set.of(Outcome.FAILED),
            Set.of(),
            Map.of(),
            Set.of("sms", "fax"),
            null,
            null,
            null,
            ErrorFilter.ANY);
    assertEquals(
        List.of(2L),
        store.reader().settled(filter, null, 9, Long.MAX_VALUE).page().items().stream()
            .map(HistoryEntry::job)
            .toList());
  }

  @Test
  void ticketsAreOrderedByRankInAQueueAndByAgeForAKey() {
    QueueTicket patient = ticket(1, line(0, "k"), 1, Stage.QUEUE);
    QueueTicket urgent = ticket(2, line(9, "k"), 10, Stage.QUEUE);
    QueueTicket late = ticket(3, line(9, "k"), 200, Stage.QUEUE);
    put(late, urgent, patient, ticket(4, line(9, "k"), 0, Stage.ADMITTED));
    put(ticket(5, new QueuePlacement("sms", 9, "k"), 0, Stage.QUEUE));
    writeQueues(queues -> {
      assertEquals(List.of(urgent, patient, late), queues.first("mail", Stage.QUEUE, 9));
      assertEquals(List.of(patient, urgent), queues.first("mail", "k", Stage.QUEUE, 2));
      assertEquals(3, queues.count("mail", Stage.QUEUE, 9));
      assertEquals(2, queues.count("mail", "k", List.of(Stage.QUEUE), 2));
      assertEquals(0, queues.count("mail", "other", List.of(Stage.QUEUE), 9));
    });
    assertEquals(List.of("mail", "sms"), reader().waiting());
    assertEquals(new Load(3, 1, at(2)), reader().load("mail"));
  }

  @Test
  void theOldestTicketMayBeWaitingForAKey() {
    put(ticket(1, line(5, "k"), 7, Stage.QUEUE), ticket(2, line(5, "k"), 9, Stage.KEY));
    assertEquals(new Load(2, 0, at(8)), reader().load("mail"));
    put(ticket(3, line(5, "k"), 3, Stage.KEY), ticket(4, line(5, "k"), 1, Stage.ADMITTED));
    assertEquals(new Load(3, 1, at(4)), reader().load("mail"));
    assertEquals(new Load(0, 0, null), reader().load("sms"));
  }

  @Test
  void namespacesShareTheLimitOfMonitoredQueues() {
    List<String> names = List.of("a/1", "a/2", "a/3", "a/4", "a/5", "mail", "z/1");
    for (int i = 0; i < names.size(); i++) {
      put(ticket(i + 1, new QueuePlacement(names.get(i), 5, null), 1, Stage.QUEUE));
    }
    assertEquals(
        List.of("a/1", "mail", "z/1", "a/2"),
        reader().monitored(4).stream().map(Queue::name).toList());
  }

  @Test
  void queuesWithWaitingTicketsAreWatchedFirst() {
    writeQueues(queues -> {
      queues.settings().put(Queue.unlimited("fax"));
      queues.settings().put(LIMITED);
      queues.settings().put(Queue.unlimited("telex"));
    });
    insert(1, new QueuePlacement("idle", 5, null));
    put(
        ticket(1, line(5, null), 1, Stage.QUEUE),
        ticket(2, new QueuePlacement("sms", 5, "k"), 1, Stage.KEY));
    put(
        ticket(3, new QueuePlacement(null, 5, "k"), 1, Stage.KEY),
        ticket(4, line(5, "k"), 1, Stage.KEY));
    put(ticket(5, new QueuePlacement("busy", 5, "k"), 1, Stage.ADMITTED));
    Queue none = Queue.unlimited("");
    List<Queue> waiting = List.of(none, LIMITED, Queue.unlimited("sms"));
    assertEquals(waiting, reader().monitored(3));
    assertEquals(waiting.subList(0, 2), reader().monitored(2));
    List<Queue> all = new ArrayList<>(waiting);
    all.addAll(List.of(Queue.unlimited("fax"), Queue.unlimited("telex")));
    assertEquals(all.subList(0, 4), reader().monitored(4));
    assertEquals(all, reader().monitored(9));
  }

  @Test
  void iteratesOverTheKeysOfAQueue() {
    put(ticket(1, line(5, "b"), 1, Stage.KEY), ticket(2, line(5, "a"), 1, Stage.ADMITTED));
    put(ticket(3, new QueuePlacement(null, 5, "c"), 1, Stage.KEY));
    writeQueues(queues -> {
      assertEquals("a", queues.keyAfter("mail", ""));
      assertEquals("b", queues.keyAfter("mail", "a"));
      assertNull(queues.keyAfter("mail", "b"));
      assertEquals("c", queues.keyAfter("", ""));
    });
  }

  @Test
  void aTicketIsReplacedAndRemoved() {
    QueueTicket ticket = ticket(1, line(7, null), 1, Stage.QUEUE);
    put(ticket, ticket.at(Stage.ADMITTED));
    QueueStore.Standing standing = reader().standing(ticket.placement(), 1, at(60));
    assertEquals(
        new QueueStore.Standing(
            Queue.unlimited("mail"), ticket.at(Stage.ADMITTED), false, null, null),
        standing);
    assertTrue(reader().hasAdmitted("mail", 1));
    assertFalse(reader().hasAdmitted("mail", 2));
    writeQueues(queues -> {
      queues.remove(ticket);
    });
    assertNull(reader().standing(ticket.placement(), 1, at(60)).ticket());
    assertFalse(reader().hasAdmitted("mail", 1));
  }

  @Test
  void deletingAJobRemovesItsTickets() {
    insert(1, line(5, null));
    put(ticket(1, line(5, null), 1, Stage.QUEUE), ticket(2, line(5, null), 1, Stage.QUEUE));
    store.write(writer -> {
      writer.put(entry(6, 1));
      writer.delete(writer.job(1));
      return true;
    });
    assertEquals(new Load(1, 0, at(2)), reader().load("mail"));
  }

  @Test
  void keepsHowLongAnAttemptWaited() {
    Attempt quick = StoreSamples.attempt(1);
    Attempt waited =
        new Attempt(
            2, "n", 1, quick.lateness(), quick.result(), Duration.ofMillis(90_001), "host\n1");
    store.write(writer -> {
      writer.insert(StoreSamples.once(1), null);
      writer.record(1, at(60), quick);
      writer.record(1, at(60), waited);
      return true;
    });
    List<Attempt> attempts = store.reader().executions(1, null, 1).getFirst().attempts();
    assertEquals(
        List.of(Duration.ZERO, waited.waited()), attempts.stream().map(Attempt::waited).toList());
  }
}
