package io.scheduleddb.storage.table;

import static io.scheduleddb.storage.StoreSamples.at;
import static io.scheduleddb.storage.StoreSamples.once;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.store.JobStore.Writer;
import io.scheduleddb.storage.SqliteJobStore;
import io.scheduleddb.storage.StoreSamples;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Checks that the writer's cached jobs and grant always match what a reader finds in the store.
final class JobCacheTest {
  @TempDir private Path directory;
  private SqliteJobStore store;

  @BeforeEach
  void open() {
    store = StoreSamples.open(directory.resolve("a.db"));
    write(writer -> writer.insert(once(1), null));
    assertSeesWhatIsStored();
  }

  @AfterEach
  void close() {
    store.close();
  }

  private void write(Consumer<Writer> work) {
    store.write(writer -> {
      work.accept(writer);
      return true;
    });
  }

  private void assertSeesWhatIsStored() {
    Job stored = store.reader().job(1);
    write(writer -> assertEquals(stored, writer.job(1)));
  }

  private Job paused() {
    return once(1).moved(JobStatus.PAUSED, at(90), at(5)).because("a reason");
  }

  @Test
  void matchesTheStoreAfterAnUpdate() {
    write(writer -> {
      Job before = writer.job(1);
      writer.update(before, before.moved(JobStatus.PAUSED, at(90), at(5)).because("a reason"));
      assertEquals(paused(), writer.job(1));
    });
    assertSeesWhatIsStored();
  }

  @Test
  void matchesTheStoreAfterAnUpdateWithSubMillisecondTimes() {
    write(writer -> {
      Job before = writer.job(1);
      writer.update(before, before.moved(JobStatus.PAUSED, at(90).plusNanos(7), at(5)));
      assertEquals(at(90), writer.job(1).nextDue());
      writer.update(before, before.moved(JobStatus.PAUSED, at(90), at(5).plusNanos(7)));
      assertEquals(at(5), writer.job(1).updatedAt());
    });
    assertSeesWhatIsStored();
  }

  @Test
  void matchesTheStoreAfterAnUpdateWithAJobFromAnotherSource() {
    write(writer -> writer.update(once(1), paused()));
    assertSeesWhatIsStored();
  }

  @Test
  void matchesTheStoreAfterAReplacement() {
    Job other = once(1).replaced(once(2).spec(), at(70), 1, at(6));
    write(writer -> writer.replace(once(1), other, null));
    assertSeesWhatIsStored();
    assertEquals(other, store.reader().job(1));
  }

  @Test
  void matchesTheStoreAfterADeletion() {
    write(writer -> writer.delete(once(1)));
    write(writer -> assertNull(writer.job(1)));
  }

  @Test
  void matchesTheStoreAfterARollback() {
    assertThrows(
        IllegalStateException.class,
        () ->
            write(writer -> {
              Job before = writer.job(1);
              writer.update(before, before.moved(JobStatus.PAUSED, null, at(5)));
              throw new IllegalStateException("on purpose");
            }));
    assertEquals(once(1), store.reader().job(1));
    assertSeesWhatIsStored();
  }

  @Test
  void aCachedGrantMatchesTheStoreAfterAChange() {
    Grant first = new Grant(6, 1, List.of("a"), 5, null, null);
    Grant next = new Grant(6, 2, List.of("b"), 9, at(3), null);
    write(writer -> {
      writer.put(first);
      assertEquals(first, writer.grant(6));
      writer.put(next);
      assertEquals(next, writer.grant(6));
      writer.relinquishGrants(2);
      assertEquals(List.of(), Objects.requireNonNull(writer.grant(6)).owners());
      writer.removeGrant(6);
      assertNull(writer.grant(6));
    });
  }

  @Test
  void aCachedGrantMatchesTheStoreAfterARollback() {
    assertThrows(
        IllegalStateException.class,
        () ->
            write(writer -> {
              writer.put(new Grant(6, 1, List.of("a"), 5, null, null));
              writer.grant(6);
              throw new IllegalStateException("on purpose");
            }));
    write(writer -> assertNull(writer.grant(6)));
  }
}
