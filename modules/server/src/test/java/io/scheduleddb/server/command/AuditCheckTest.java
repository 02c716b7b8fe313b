package io.scheduleddb.server.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.audit.AuditEntry;
import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.server.config.InvalidSettingException;
import io.scheduleddb.server.process.CommandFailedException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class AuditCheckTest {
  private static final Instant AT = Instant.parse("2026-05-04T08:15:00.120Z");

  private static AuditEntry entry(String subject) {
    AuditedRequest request = new AuditedRequest("billing", "k1", "10.0.0.7", "DELETE /jobs/{id}");
    return new AuditEntry(request, subject, AuditEntry.Result.DONE, 1);
  }

  /// Returns a log, newest line first.
  private static List<AuditRecord> log(int lines) {
    List<AuditRecord> log = new ArrayList<>();
    @Nullable AuditRecord last = null;
    for (int i = 1; i <= lines; i++) {
      last = AuditRecord.after(last, AT.plusSeconds(i), entry("job-" + i));
      log.addFirst(last);
    }
    return log;
  }

  private static String check(@Nullable String known, List<AuditRecord> log) {
    AuditCheck check = new AuditCheck(known);
    check.read(log.subList(0, log.size() / 2));
    check.read(log.subList(log.size() / 2, log.size()));
    return check.result();
  }

  private static String refusal(@Nullable String known, List<AuditRecord> log) {
    return String.valueOf(
        assertThrows(CommandFailedException.class, () -> check(known, log)).getMessage());
  }

  @Test
  void acceptsAnUnmodifiedLog() {
    List<AuditRecord> log = log(5);
    String last = "5:" + log.getFirst().hash();
    assertEquals(
        "5 lines, from 1 to 5: the hash chain is intact.\nTo compare later: --known %s\n"
            .formatted(last),
        check(null, log));
    assertTrue(check(last, log).contains("Line 5 is unchanged."));
    assertTrue(check(null, log.subList(0, 2)).startsWith("2 lines, from 4 to 5"), "purged");
    String old = "2:" + log.get(3).hash();
    assertTrue(check(old, log.subList(0, 2)).contains("Line 2 is no longer retained"));
    assertEquals("The audit log is empty.\n", check(null, List.of()));
  }

  @Test
  void detectsModifications() {
    List<AuditRecord> log = log(5);
    for (int i = 0; i < 5; i++) {
      List<AuditRecord> changed = new ArrayList<>(log);
      AuditRecord line = log.get(i);
      changed.set(i, new AuditRecord(line.number(), AT, entry("other"), line.hash()));
      assertTrue(refusal(null, changed).startsWith("the audit log was changed: "), "line " + i);
    }
    List<AuditRecord> shorter = new ArrayList<>(log);
    shorter.remove(2);
    assertEquals("the audit log was changed: line 4 doesn't follow line 2", refusal(null, shorter));
  }

  @Test
  void detectsARewrittenLogWithAKnownLine() {
    String known = "5:" + log(5).getFirst().hash();
    assertEquals("the audit log was changed: line 5 is missing", refusal(known, log(4)));
    List<AuditRecord> anew = new ArrayList<>();
    @Nullable AuditRecord last = null;
    for (int i = 1; i <= 6; i++) {
      last = AuditRecord.after(last, AT, entry("another"));
      anew.addFirst(last);
    }
    assertTrue(refusal(known, anew).contains("line 5 now has the hash"));
    assertThrows(InvalidSettingException.class, () -> new AuditCheck("5"));
  }
}
