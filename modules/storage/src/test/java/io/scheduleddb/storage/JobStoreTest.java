package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.attempt;
import static io.scheduleddb.storage.StoreSamples.entry;
import static io.scheduleddb.storage.StoreSamples.hourly;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.schedule.Schedule;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.JobStore.KeyUse;
import io.scheduleddb.api.store.JobStore.Writer;
import io.scheduleddb.api.store.JobStore.ZonedJob;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/// The [JobStore] contract for jobs and transactions.
class JobStoreTest extends StoreContract {
  @Test
  void beginsBeforeTheFirstLogEntry() {
    assertEquals(LogPosition.START, store.applied());
  }

  @Test
  void keepsThePositionOfTheLastTransaction() {
    write(writer -> writer.applied(new LogPosition(3, 7)));
    write(writer -> writer.nextNumber(NamespaceName.DEFAULT));
    assertEquals(new LogPosition(3, 7), store.applied());
    assertEquals(new LogPosition(3, 7), store.checkpoint());
  }

  @Test
  void writeReturnsTheResultOfItsFunction() {
    assertEquals("result", store.write(writer -> "result"));
  }

  @Test
  void neverReusesAJobNumber() {
    assertEquals(1, store.<Long>write(each -> each.nextNumber(NamespaceName.DEFAULT)));
    assertEquals(
        List.of(2L, 3L),
        store.write(w ->
            List.of(w.nextNumber(NamespaceName.DEFAULT), w.nextNumber(NamespaceName.DEFAULT))));
    assertEquals(4, store.<Long>write(each -> each.nextNumber(NamespaceName.DEFAULT)));
  }

  @Test
  void aFailedTransactionIsRolledBack() {
    insert(once(1));
    var failure = new IllegalStateException("on purpose");
    assertEquals(
        failure,
        assertThrows(IllegalStateException.class, () -> write(w -> changeAll(w, failure))));
    assertEquals(List.of(once(1)), store.reader().jobs(JobFilter.ALL, 0, 10));
    assertEquals(1, store.reader().counts().get(JobStatus.PENDING));
    assertEquals(0, store.reader().counts().get(JobStatus.PAUSED));
    assertEquals(LogPosition.START, store.applied());
    assertTrue(store.reader().grants().isEmpty());
    assertTrue(store.reader().executions(1, null, 10).isEmpty());
    assertTrue(store.reader().slots(0, 100, 10).isEmpty());
    assertNull(store.write(w -> w.idempotencyKey("key")));
    assertEquals(1, store.<Long>write(each -> each.nextNumber(NamespaceName.DEFAULT)));
  }

  private static void changeAll(Writer writer, RuntimeException failure) {
    writer.applied(new LogPosition(1, 1));
    writer.nextNumber(NamespaceName.DEFAULT);
    writer.insert(once(2), "print");
    writer.update(once(1), once(1).moved(JobStatus.PAUSED, null, at(5)));
    writer.put(entry(6, 1));
    writer.put(new Grant(6, 1, List.of("a"), 5, null, null));
    writer.record(1, at(60), attempt(1));
    writer.record(1, at(60), Outcome.COMPLETED, at(61), null);
    writer.putIdempotencyKey("key", new KeyUse(1, "print"), T0);
    throw failure;
  }

  @Test
  void aWriterSeesWhatItWrote() {
    write(writer -> {
      writer.insert(once(1), "print");
      assertEquals(once(1), writer.job(1));
      assertEquals(once(1), writer.job(new JobId("job-1")));
      assertEquals("print", writer.fingerprint(1));
      assertNull(writer.job(2));
      assertNull(writer.job(new JobId("job-2")));
      assertNull(writer.fingerprint(2));
      assertNull(store.reader().job(1), "a reader doesn't");
    });
  }

  @Test
  void aReaderFindsAJobByIdAndByNumber() {
    insert(once(1), hourly(2));
    assertEquals(hourly(2), store.reader().job(new JobId("job-2")));
    assertEquals(once(1), store.reader().job(1));
    assertNull(store.reader().job(3));
    assertNull(store.reader().job(new JobId("JOB-1")), "ids differ by case");
  }

  @Test
  void findsTheJobsThatFollowATimeZone() {
    Job berlin = StoreSamples.job(2, StoreSamples.spec("b", cron("Europe/Berlin"), Map.of()));
    Job over = StoreSamples.job(4, StoreSamples.spec("o", cron("Europe/Berlin"), Map.of()));
    Job madrid = StoreSamples.job(5, StoreSamples.spec("m", cron("Europe/Madrid"), Map.of()));
    insert(
        hourly(1),
        berlin,
        StoreSamples.job(3, StoreSamples.spec("u", cron("UTC"), Map.of())),
        over,
        madrid);
    write(writer -> writer.update(over, over.moved(JobStatus.CANCELLED, null, T0)));
    assertEquals(List.of(berlin.bare(), madrid.bare()), zoned(0, 5, 10));
    assertEquals(List.of(berlin.bare()), zoned(0, 5, 1));
    assertEquals(List.of(berlin.bare()), zoned(0, 4, 10));
    assertEquals(List.of(madrid.bare()), zoned(2, 5, 10));
  }

  private List<Job> zoned(long after, long last, int limit) {
    return store.reader().zoned(after, last, limit).stream().map(ZonedJob::job).toList();
  }

  @Test
  void recordsTheTimeZoneDataVersionOfTheNextExecution() {
    Job job = StoreSamples.job(1, StoreSamples.spec("b", cron("Europe/Berlin"), Map.of()));
    insert(job);
    assertEquals(List.of(new ZonedJob(job.bare(), null)), store.reader().zoned(0, 1, 1));
    write(writer -> writer.setZoneData("2026a"));
    Job moved = job.scheduled(at(120), 0, T0);
    write(writer -> writer.update(job, moved));
    assertEquals(List.of(new ZonedJob(moved.bare(), "2026a")), store.reader().zoned(0, 1, 1));
    write(writer -> writer.setZoneData("2026b"));
    Job paused = moved.moved(JobStatus.PAUSED, moved.nextDue(), T0);
    write(writer -> writer.update(moved, paused));
    Job replaced = paused.replaced(paused.spec(), paused.nextDue(), 2, T0);
    write(writer -> writer.replace(paused, replaced, null));
    assertEquals(
        List.of(new ZonedJob(replaced.bare(), "2026a")),
        store.reader().zoned(0, 1, 1),
        "it stayed");
    write(writer -> writer.replace(replaced, replaced.scheduled(at(180), 0, T0), null));
    assertEquals("2026b", store.reader().zoned(0, 1, 1).getFirst().zoneData());
  }

  private static Schedule cron(String zone) {
    return new Schedule.Cron("0 9 * * *", zone);
  }

  @Test
  void anUpdateReplacesTheMutableFields() {
    insert(once(1));
    Job paused = once(1).moved(JobStatus.PAUSED, null, at(5)).because("why");
    write(writer -> writer.update(once(1), paused));
    assertEquals(paused, store.reader().job(1));
    Job again = paused.scheduled(at(90), 0, at(6)).because(null);
    write(writer -> writer.update(paused, again));
    assertEquals(again, store.reader().job(1));
  }

  @Test
  void countsFollowEveryChange() {
    insert(once(1), once(2), once(3));
    write(writer -> {
      writer.update(once(1), once(1).moved(JobStatus.COMPLETED, null, at(5)));
      writer.delete(once(2));
    });
    var counts = store.reader().counts();
    assertEquals(1, counts.get(JobStatus.PENDING));
    assertEquals(1, counts.get(JobStatus.COMPLETED));
    assertEquals(Set.of(JobStatus.values()), counts.keySet());
  }

  @Test
  void deletingAJobRemovesAllItsData() {
    Job job = StoreSamples.labelled(1, java.util.Map.of("env", "prod"));
    write(writer -> {
      writer.insert(job, "print");
      writer.put(entry(6, 1));
      writer.record(1, at(10), attempt(1));
      writer.record(1, at(10), Outcome.COMPLETED, at(11), null);
    });
    write(writer -> writer.delete(job));
    assertNull(store.reader().job(1));
    assertNull(store.reader().job(job.id()));
    assertTrue(store.reader().executions(1, null, 10).isEmpty());
    assertTrue(store.reader().due(6, null, 10, 1000).isEmpty());
    JobFilter byLabel = new JobFilter(Set.of(), null, java.util.Map.of("env", "prod"));
    assertTrue(store.reader().jobs(byLabel, 0, 10).isEmpty());
  }

  @Test
  void aJobThatReusesAnIdSharesNothingWithTheDeletedJob() {
    Job old = once(1);
    write(writer -> {
      writer.insert(old, null);
      writer.record(1, at(10), Outcome.COMPLETED, at(11), null);
      writer.delete(old);
    });
    Job anew = StoreSamples.job(2, old.spec());
    insert(anew);
    assertEquals(anew, store.reader().job(old.id()));
    assertTrue(store.reader().executions(2, null, 10).isEmpty());
  }

  @Test
  void aReplacedJobKeepsItsEntriesAndItsHistory() {
    Job before = StoreSamples.labelled(1, Map.of("old", "x"));
    insert(before);
    JobSpec spec =
        StoreSamples.spec("job-1", new Schedule.Every(Duration.ofHours(1), T0), Map.of("new", "y"));
    write(writer -> {
      writer.put(entry(6, 1));
      writer.record(1, at(30), Outcome.COMPLETED, at(31), null);
      Job after = before.replaced(spec, at(60), 2, at(40)).as(JobStatus.PAUSED);
      writer.replace(before, after, "print");
      assertEquals(after, writer.job(1));
      assertEquals("print", writer.fingerprint(1));
      assertEquals(List.of(entry(6, 1)), writer.entries(1));
    });
    assertEquals(1, store.reader().executions(1, null, 9).size());
    assertEquals(1, store.reader().counts().get(JobStatus.PAUSED));
    assertEquals(0, store.reader().counts().get(JobStatus.PENDING));
    assertEquals(1, found(true, Map.of("new", "y")));
    assertEquals(0, found(false, Map.of()));
    assertEquals(0, found(true, Map.of("old", "x")));
  }

  private int found(boolean recurring, Map<String, String> labels) {
    return store.reader().jobs(new JobFilter(Set.of(), recurring, labels), 0, 9).size();
  }

  @Test
  void anIdempotencyKeyMapsToAJob() {
    write(writer -> {
      assertNull(writer.idempotencyKey("key"));
      writer.putIdempotencyKey("key", new KeyUse(1, "print"), T0);
      writer.putIdempotencyKey("other", new KeyUse(2, T0, null), T0);
    });
    assertEquals(new KeyUse(1, "print"), store.write(w -> w.idempotencyKey("key")));
    assertEquals(new KeyUse(2, T0, null), store.write(w -> w.idempotencyKey("other")));
  }

  @Test
  void aSecondWriterIsRefused() {
    write(
        writer -> assertThrows(IllegalStateException.class, () -> store.write(again -> "nested")));
  }

  @Test
  void aWriterCannotBeUsedAfterItsTransaction() {
    Writer kept = store.write(writer -> writer);
    assertThrows(IllegalStateException.class, () -> kept.job(1));
  }

  @Test
  void reportsItsSize() {
    store.write(writer -> {
      writer.insert(StoreSamples.once(1), null);
      return true;
    });
    JobStore.Size size = store.reader().size();
    assertTrue(size.database() > 0 && size.log() > 0, size.toString());
    assertEquals(size.database() + size.log(), size.total());
  }
}
