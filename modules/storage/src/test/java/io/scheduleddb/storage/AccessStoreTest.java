package io.scheduleddb.storage;

import static io.scheduleddb.storage.StoreSamples.T0;
import static io.scheduleddb.storage.StoreSamples.at;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditFilter;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The store contract for API keys and the audit log.
class AccessStoreTest extends StoreContract {
  @Test
  void keepsApiKeysInTheOrderOfTheirIds() {
    KeySecret secret = new KeySecret("00", "ff", null);
    Function<String, ApiKey> key =
        id ->
            new ApiKey(
                id, "a", Set.of(Scope.READ), KeyBinding.NONE, List.of(secret), T0, null, null);
    write(writer -> {
      List.of("b", "c", "a").forEach(id -> writer.apiKeys().put(key.apply(id)));
      writer.apiKeys().put(key.apply("b").used(at(1)));
      writer.apiKeys().remove("a");
      assertEquals(2, writer.apiKeys().count());
      assertNull(writer.apiKeys().key("a"));
    });
    assertEquals(key.apply("b").used(at(1)), store.reader().apiKeys().key("b"));
    assertEquals(List.of(key.apply("c")), store.reader().apiKeys().keys("b", 9));
    assertEquals(1, store.reader().apiKeys().keys("", 1).size());
  }

  private static AuditEntry audited(String actor, @Nullable String subject) {
    AuditedRequest request =
        new AuditedRequest(actor, "id-of-" + actor, "::1", "DELETE /jobs/{id}");
    return new AuditEntry(request, subject, AuditEntry.Result.DONE, 1);
  }

  private List<Long> audit(AuditFilter filter, long before, int limit) {
    return store.reader().audit().records(filter, before, limit).records().stream()
        .map(AuditRecord::number)
        .toList();
  }

  @Test
  void auditRecordsFormAHashChain() {
    write(writer -> {
      writer.audit().add(at(1), audited("a", "x"));
      writer.audit().add(at(2), audited("b", null));
      writer.audit().add(at(3), audited("a", "y"));
    });
    List<AuditRecord> all =
        store.reader().audit().records(AuditFilter.NONE, Long.MAX_VALUE, 9).records();
    assertEquals(audited("a", "y"), all.getFirst().entry());
    assertTrue(all.get(2).follows(""));
    assertTrue(all.get(1).follows(all.get(2).hash()));
    assertTrue(all.get(0).follows(all.get(1).hash()));
    AuditFilter byKey = new AuditFilter("id-of-a", null, null, null, null, null, null);
    assertEquals(List.of(3L, 1L), audit(byKey, Long.MAX_VALUE, 9));
    assertEquals(2, store.reader().audit().records(AuditFilter.NONE, Long.MAX_VALUE, 2).next());
    assertEquals(List.of(1L), audit(AuditFilter.NONE, 2, 2));
    AuditFilter subject = new AuditFilter(null, null, null, "x", null, null, null);
    assertEquals(List.of(1L), audit(subject, Long.MAX_VALUE, 9));
    AuditFilter second = new AuditFilter(null, null, null, null, null, at(2), at(3));
    assertEquals(List.of(2L), audit(second, Long.MAX_VALUE, 9));
  }

  @Test
  @Tag("extended")
  void aPurgeKeepsTheNewestAuditRecord() {
    write(writer -> {
      writer.audit().add(at(1), audited("a", "x"));
      writer.audit().add(at(2), audited("a", "y"));
      writer.audit().add(at(3), audited("a", "z"));
    });
    write(writer -> assertEquals(1, writer.audit().purge(at(9), 1)));
    assertEquals(List.of(3L, 2L), audit(AuditFilter.NONE, Long.MAX_VALUE, 9));
    write(writer -> assertEquals(0, writer.audit().purge(at(2), 9)));
    write(writer -> assertEquals(1, writer.audit().purge(at(9), 9)));
    write(writer -> writer.audit().add(at(10), audited("a", "x")));
    assertEquals(List.of(4L, 3L), audit(AuditFilter.NONE, Long.MAX_VALUE, 9));
  }
}
