package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.store.JobStore;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/// The store caches some rows. A read must never return one that has since changed.
class CachedRowsTest extends StoreContract {
  private static final SlotEntry ENTRY = new SlotEntry(6, at(60), 1, at(60), 1);

  @Test
  void readersSeeEachCommittedChangeOfAKey() {
    ApiKey key =
        new ApiKey(
            "k",
            "a",
            Set.of(Scope.READ),
            KeyBinding.NONE,
            List.of(new KeySecret("00", "ff", null)),
            T0,
            null,
            null);
    assertNull(store.reader().apiKeys().key("k"));
    write(writer -> writer.apiKeys().put(key));
    assertEquals(key, store.reader().apiKeys().key("k"));
    write(writer -> {
      writer.apiKeys().remove("k");
      assertEquals(key, store.reader().apiKeys().key("k"));
    });
    assertNull(store.reader().apiKeys().key("k"));
  }

  @Test
  void readersSeeEachCommittedChangeOfAQueue() {
    Queue queue = Queue.unlimited("mail");
    assertNull(store.reader().queues().queue("mail"));
    write(writer -> writer.queues().settings().put(queue));
    assertEquals(queue, store.reader().queues().queue("mail"));
    rollBack(writer -> writer.queues().settings().remove("mail"));
    assertEquals(queue, store.reader().queues().queue("mail"));
    write(writer -> writer.queues().settings().remove("mail"));
    assertNull(store.reader().queues().queue("mail"));
  }

  @Test
  void theWriterForgetsRowsThatWereRolledBack() {
    AuditEntry audited =
        new AuditEntry(
            new AuditedRequest("a", null, "::1", "POST /jobs"), null, AuditEntry.Result.DONE, 1);
    insert(StoreSamples.once(1));
    rollBack(writer -> {
      writer.put(ENTRY);
      writer.leases().put(newLease());
      writer.audit().add(T0, audited);
    });
    write(writer -> {
      assertNull(writer.entry(1, at(60)));
      assertNull(writer.leases().lease(1, at(60)));
      writer.audit().add(T0, audited);
    });
    AuditRecord first =
        store.reader().audit().records(AuditFilter.NONE, Long.MAX_VALUE, 9).records().getFirst();
    assertEquals(1, first.number());
    assertTrue(first.follows(""));
  }

  @Test
  void theWriterForgetsRowsThatWereChangedOrDeleted() {
    insert(StoreSamples.once(1));
    write(writer -> {
      writer.put(ENTRY);
      writer.leases().put(newLease());
      assertEquals(ENTRY, writer.entry(1, at(60)));
      assertNull(writer.entry(1, at(61)));
      assertNull(writer.entry(1 + 1_024, at(60)));
      writer.leases().put(newLease().in(StoredLease.Phase.EXPIRED));
      assertEquals(newLease().in(StoredLease.Phase.EXPIRED), writer.leases().lease(1, at(60)));
      writer.leases().put(newLease());
      writer.delete(StoreSamples.once(1));
      assertNull(writer.entry(1, at(60)));
      assertNull(writer.leases().lease(1, at(60)));
    });
  }

  private static StoredLease newLease() {
    StoredLease lease = LeaseStoreTest.lease(1, "r-1", 90);
    return lease.with(lease.timing(), new StoredLease.Progress(null, null, null));
  }

  private void rollBack(Consumer<JobStore.Writer> work) {
    assertThrows(
        IllegalStateException.class,
        () ->
            write(writer -> {
              work.accept(writer);
              throw new IllegalStateException("rolled back");
            }));
  }

  /// Replicas would differ if the state machine saw what the readers of its node had cached.
  @Test
  void theWriterIgnoresTheSettingsThatReadersHaveCached() {
    Queue queue = Queue.unlimited("mail");
    for (int i = 0; i < 600; i++) {
      assertNull(store.reader().queues().queue(i % 2 == 0 ? "other" + i : "mail"));
    }
    write(writer -> {
      writer.queues().settings().put(queue);
      assertNull(store.reader().queues().queue("mail"));
      assertEquals(queue, writer.queues().settings().queue("mail"));
    });
    assertEquals(queue, store.reader().queues().queue("mail"));
  }
}
