package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.delivery.ExecutionNote;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.DependentRun;
import io.scheduleddb.api.job.DroppedTimes;
import io.scheduleddb.api.job.HealthRecord;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobNotifications;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.job.Stall;
import io.scheduleddb.api.job.Streak;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.api.store.HealthStore.Scope;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/// The [JobStore] contract for the health of jobs.
class HealthStoreTest extends StoreContract {
  private static final Instant QUEUED = ExecutionState.Untimed.QUEUED.encoded();
  private static final long SLOT_MILLIS = 10_000;

  private static Job stalled(long number, JobHealth.Reason reason, JobStatus status) {
    Stall stall = new Stall(reason, at(5), "it waits", true);
    return StoreSamples.hourly(number)
        .as(status)
        .withHealth(
            new HealthRecord(
                at(1),
                at(2),
                at(3),
                at(4),
                stall,
                at(6),
                7,
                8,
                at(9),
                at(10),
                at(11),
                12,
                new DroppedTimes(at(13), 14, at(15))));
  }

  private static SlotEntry entry(Instant start, long job, int due, int attempt) {
    return new SlotEntry(start.toEpochMilli() / SLOT_MILLIS, start, job, at(due), attempt);
  }

  private List<SlotEntry> candidates(Instant horizon, Set<String> skipped) {
    return candidates(
        horizon, skipped.stream().collect(Collectors.toMap(q -> q, _ -> Scope.NONE)), Set.of());
  }

  private List<SlotEntry> candidates(
      Instant horizon, Map<String, Scope> scopes, Set<String> excused) {
    var selection = new HealthStore.Selection(at(100), horizon, scopes, excused, SLOT_MILLIS, 2);
    List<SlotEntry> found = new ArrayList<>();
    for (HealthStore.Section section : HealthStore.Section.values()) {
      SlotEntry after = null;
      do {
        HealthStore.Page page = store.reader().health().candidates(section, after, selection);
        found.addAll(page.entries());
        after = page.next();
      } while (after != null);
    }
    return found;
  }

  @Test
  void theSearchAgreesWithTheDefinitionOfHealth() {
    List<Job> jobs = new ArrayList<>();
    for (JobStatus status : JobStatus.values()) {
      jobs.add(StoreSamples.hourly(jobs.size() + 1).as(status));
      jobs.add(
          StoreSamples.hourly(jobs.size() + 1)
              .as(status)
              .withStreak(new Streak(Outcome.FAILED, 1, false)));
      jobs.add(
          StoreSamples.once(jobs.size() + 1)
              .as(status)
              .withStreak(new Streak(Outcome.FAILED, 1, false)));
      for (JobHealth.Reason reason : JobHealth.Reason.values()) {
        jobs.add(stalled(jobs.size() + 1, reason, status));
      }
    }
    insert(jobs.toArray(Job[]::new));
    List<Job> expected = jobs.stream().filter(JobHealth::needsAttention).toList();

    assertEquals(
        expected,
        store.reader().health().needingAttention(0, 999).stream()
            .map(store.reader()::job)
            .toList());
    assertEquals(
        expected.stream()
            .collect(
                Collectors.groupingBy(job -> JobHealth.of(job).reason(), Collectors.counting())),
        store.reader().health().countNeedingAttention());
  }

  @Test
  void aScheduleIsFoundBehindABacklogAndOnlyWhileItIsDue() {
    insert(StoreSamples.once(1), StoreSamples.hourly(2));
    List<SlotEntry> due =
        List.of(
            entry(QUEUED, 2, 1, 1),
            entry(QUEUED, 2, 2, 2),
            entry(QUEUED, 2, 3, 1),
            entry(at(101), 2, 4, 2),
            entry(at(100), 2, 5, 1));
    write(writer -> {
      IntStream.range(0, 4_001).forEach(i -> writer.put(entry(QUEUED, 1, i, 2)));
      due.forEach(writer::put);
      writer.put(entry(at(101), 2, 101, 1));
    });

    assertEquals(due, candidates(at(100), Set.of("")));
  }

  @Test
  void onlyOldRetriesAndWorkForHandlersThatAreNotExcusedAreSuspects() {
    var rules = new JobNotifications(new NotificationRule(1, null, null), null);
    var placement = new QueuePlacement("q", QueuePlacement.USUAL_PRIORITY, null);
    JobSpec spec = StoreSamples.once(1).spec();
    insert(
        StoreSamples.job(
            1,
            spec.copy(it -> {
              it.placement = placement;
              it.notifications = rules;
            })),
        StoreSamples.job(2, StoreSamples.once(2).spec().copy(it -> it.placement = placement)));
    SlotEntry retry = entry(QUEUED, 1, 1, 2);
    SlotEntry ready = entry(QUEUED, 1, 2, 1);
    SlotEntry limited = entry(QUEUED, 1, 3, 1);
    SlotEntry recent = entry(QUEUED, 1, 50, 2);
    SlotEntry withoutRule = entry(QUEUED, 2, 1, 2);
    QueueTicket ticket =
        QueueTicket.ahead(ready, placement, at(2), false)
            .with(new QueueTicket.Work("h", null))
            .holdingKey();
    List<SlotEntry> all = List.of(retry, ready, limited, recent, withoutRule);
    write(writer -> {
      all.forEach(writer::put);
      writer.queues().put(ticket);
    });

    Instant horizon = at(49).plus(JobHealth.PATIENCE);
    assertEquals(all, candidates(horizon, Map.of(), Set.of()));
    assertEquals(List.of(), candidates(horizon, Map.of("q", Scope.NONE), Set.of()));
    assertEquals(
        List.of(retry, ready, withoutRule),
        candidates(horizon, Map.of("q", Scope.SUSPECTS), Set.of()));
    assertEquals(
        List.of(retry, withoutRule),
        candidates(horizon, Map.of("q", Scope.SUSPECTS), Set.of(HealthStore.handlerOf(ticket))));
    assertEquals(
        List.of(retry, ready),
        candidates(horizon, Map.of("q", Scope.SUSPECTS_WITH_RULE), Set.of()));
  }

  @Test
  void aJobWithItsOwnLimitIsFoundFromThenUntilItIsReported() {
    var rules = new JobNotifications(new NotificationRule(1, null, Duration.ofMinutes(1)), null);
    insert(StoreSamples.job(1, StoreSamples.once(1).spec().copy(it -> it.notifications = rules)));
    SlotEntry entry = entry(QUEUED, 1, 50, 1);
    write(writer -> writer.put(entry));

    assertEquals(List.of(), candidates(at(109), Set.of()));
    assertEquals(List.of(entry), candidates(at(110), Set.of("")));
    write(writer -> writer.notes().putNote(1, entry.due(), ExecutionNote.OVERDUE, true));
    assertEquals(List.of(), candidates(at(110), Set.of()));
  }

  @Test
  void dependentsAreFoundWhileTheyCanBeLateOrDelayOthers() {
    var rules = new JobNotifications(new NotificationRule(1, null, Duration.ofMinutes(1)), null);
    Job limited =
        StoreSamples.job(1, StoreSamples.once(1).spec().copy(it -> it.notifications = rules));
    List.of(limited, StoreSamples.once(2), StoreSamples.hourly(3), StoreSamples.hourly(4))
        .forEach(this::insert);
    for (long job = 1; job <= 4; job++) {
      var state = job == 4 ? DependentRun.State.UNBLOCKED : DependentRun.State.WAITING;
      var run =
          new DependentRun(job, DependentRun.ONCE, state, job, 1, 1, null, DependentRun.Tally.NONE);
      write(writer -> writer.dependencies().put(run));
    }
    Instant end = limited.updatedAt().plusSeconds(60);
    HealthStore.Reader health = store.reader().health();

    assertEquals(List.of(4L), health.dependents(0, end.minusMillis(1), 9).jobs());
    assertEquals(new HealthStore.Dependents(List.of(1L), 1L), health.dependents(0, end, 1));
    assertEquals(new HealthStore.Dependents(List.of(4L), null), health.dependents(1, end, 9));
    write(writer -> writer.notes().putNote(1, DependentRun.ONCE, ExecutionNote.OVERDUE, true));
    assertEquals(List.of(4L), health.dependents(0, end, 9).jobs());
  }

  @Test
  void onlyTheQueuedIncidentsOfTheRecipientCountTowardTheLimit() {
    for (int i = 1; i <= 6; i++) {
      var place = new Notification.Place("http://a", i > 2, i, i, at(1));
      var failed = new Notification(place, Notification.Kind.FAILED, Outcome.FAILED, 1, at(2));
      Incident queued = Incident.of(new JobId("a" + i), failed, at(3)).queued(failed, at(3));
      write(writer -> writer.health().put(queued));
    }
    var first = new Notification.Place("http://a", true, 0, 0, at(0));
    var last = new Notification.Place("http://a", true, 9, 9, at(9));
    assertEquals(3, store.reader().health().queuedIncidents(first, last, 3).size());
    assertEquals(4, store.reader().health().queuedIncidents(first, last, 9).size());
  }

  @Test
  void anIncidentIsFoundByItsJobItsNotificationAndItsCarrier() {
    JobId id = new JobId("a");
    var place = new Notification.Place("http://a", true, 7, 1, at(1));
    var closed = new Notification(place, Notification.Kind.CLOSED, null, 0, at(2));
    Incident queued = Incident.of(id, closed, at(3)).queued(closed, at(4));
    Incident sending = queued.sending(9, at(5));

    write(writer -> writer.health().put(queued));
    assertEquals(List.of(queued), store.reader().health().queuedIncidents(place, place, 9));
    write(writer -> writer.health().put(sending));

    assertEquals(List.of(), store.reader().health().queuedIncidents(place, place, 9));
    assertEquals(List.of(sending), store.reader().health().incidents(id));
    assertEquals(List.of(sending), store.write(writer -> writer.health().carriedBy(9, 9)));
    assertEquals(1, store.<Integer>write(writer -> writer.health().countOver(id.namespace(), 9)));
    assertEquals(List.of(id), store.reader().health().jobsWithIncidents("", 9));
    assertEquals(List.of(), store.reader().health().jobsWithIncidents("a", 9));
  }
}
