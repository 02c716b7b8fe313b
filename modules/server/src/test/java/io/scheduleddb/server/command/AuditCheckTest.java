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

  /// The time before which records may have been purged.
  private Instant cutoff = AT;

  private static AuditEntry entry(String subject) {
    AuditedRequest request = new AuditedRequest("billing", "k1", "10.0.0.7", "DELETE /jobs/{id}");
    return new AuditEntry(request, subject, AuditEntry.Result.DONE, 1);
  }

  /// Returns a log, newest record first.
  private static List<AuditRecord> log(int records) {
    List<AuditRecord> log = new ArrayList<>();
    @Nullable AuditRecord last = null;
    for (int i = 1; i <= records; i++) {
      last = AuditRecord.after(last, AT.plusSeconds(i), entry("job-" + i));
      log.addFirst(last);
    }
    return log;
  }

  private String check(@Nullable String known, List<AuditRecord> log) {
    AuditCheck check = new AuditCheck(known);
    check.read(log.subList(0, log.size() / 2));
    check.read(log.subList(log.size() / 2, log.size()));
    return check.result(cutoff);
  }

  private String refusal(@Nullable String known, List<AuditRecord> log) {
    return String.valueOf(
        assertThrows(CommandFailedException.class, () -> check(known, log)).getMessage());
  }

  @Test
  void acceptsAnUnmodifiedLog() {
    List<AuditRecord> log = log(5);
    String last = "5:" + log.getFirst().hash();
    assertEquals(
        "5 records, from 1 to 5: the hash chain is intact.\nTo compare later: --known %s\n"
            .formatted(last + "@1777882505,1@1777882501"),
        check(null, log));
    assertTrue(check(last, log).contains("Record 5 is unchanged."));
    assertTrue(check(null, log.subList(0, 2)).startsWith("2 records, from 4 to 5"), "purged");
    assertEquals("The audit log is empty.\n", check(null, List.of()));
  }

  @Test
  void detectsModifications() {
    List<AuditRecord> log = log(5);
    for (int i = 0; i < 5; i++) {
      List<AuditRecord> changed = new ArrayList<>(log);
      AuditRecord record = log.get(i);
      changed.set(i, new AuditRecord(record.number(), AT, entry("other"), record.hash()));
      assertTrue(refusal(null, changed).startsWith("the audit log was changed: "), "record " + i);
    }
    List<AuditRecord> shorter = new ArrayList<>(log);
    shorter.remove(2);
    assertEquals(
        "the audit log was changed: record 4 doesn't follow record 2", refusal(null, shorter));
  }

  @Test
  void detectsARewrittenLogWithAKnownRecord() {
    String known = "5:" + log(5).getFirst().hash();
    assertEquals("the audit log was changed: record 5 is missing", refusal(known, log(4)));
    List<AuditRecord> anew = new ArrayList<>();
    @Nullable AuditRecord last = null;
    for (int i = 1; i <= 6; i++) {
      last = AuditRecord.after(last, AT, entry("another"));
      anew.addFirst(last);
    }
    assertTrue(refusal(known, anew).contains("record 5 now has the hash"));
    assertThrows(InvalidSettingException.class, () -> new AuditCheck("5"));
  }

  /// Returns the checkpoint that a check of `log` prints.
  private String checkpoint(List<AuditRecord> log) {
    return check(null, log).replaceFirst("(?s).*--known (\\S+)\n", "$1");
  }

  @Test
  void aMissingKnownRecordIsAcceptedOnlyAfterItsRetention() {
    String known = checkpoint(log(6));
    List<AuditRecord> rest = log(12).subList(0, 4);
    assertTrue(refusal(known, rest).contains("record 6 of 2026-05-04T08:15:06Z is missing"));
    cutoff = AT.plusSeconds(7);
    assertTrue(check(known, rest).contains("Record 6 is no longer retained"));
  }

  @Test
  void backdatingARewrittenLogDoesNotExplainTheMissingRecord() {
    List<AuditRecord> forged = new ArrayList<>();
    AuditRecord last = log(8).getFirst();
    for (int i = 0; i < 3; i++) {
      last = AuditRecord.after(last, Instant.EPOCH, entry("another"));
      forged.addFirst(last);
    }
    assertTrue(refusal(checkpoint(log(6)), forged).contains("record 6 of "));
    assertTrue(refusal("6:" + log(6).getFirst().hash(), forged).contains("--known has no time"));
  }

  @Test
  void detectsLinesThatWereRemovedFromTheStartTooEarly() {
    String known = checkpoint(log(6));
    List<AuditRecord> rest = log(12).subList(0, 11);
    assertTrue(refusal(known, rest).contains("record 1 of "));
    cutoff = AT.plusSeconds(2);
    String report = check(known, rest);
    assertTrue(
        report.contains("Record 6 is unchanged") && report.contains("record 2 can't be verified"),
        report);
  }

  @Test
  void theRecordAfterAnExpiredKnownRecordMustFollowIt() {
    cutoff = AT.plusSeconds(7);
    AuditRecord seventh = log(7).getFirst();
    AuditRecord changed = new AuditRecord(7, seventh.at(), entry("other"), seventh.hash());
    assertTrue(
        refusal(checkpoint(log(6)), List.of(changed)).contains("record 7 doesn't follow record 6"));
  }
}
