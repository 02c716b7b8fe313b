package io.scheduleddb.server.command;

import io.scheduleddb.api.audit.AuditRecord;
import io.scheduleddb.server.process.CommandFailedException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Reads an audit log from newest to oldest and detects modifications.
final class AuditCheck {
  private final @Nullable AuditCheckpoint known;
  private @Nullable AuditRecord newest;
  private @Nullable AuditRecord oldest;
  private long count;

  /// @param known the checkpoint that an earlier check printed, or null
  AuditCheck(@Nullable String known) {
    this.known = known == null ? null : AuditCheckpoint.parse(known);
  }

  /// Checks the next records, newest first.
  ///
  /// @throws CommandFailedException if a record breaks the hash chain
  void read(List<AuditRecord> records) {
    for (AuditRecord record : records) {
      AuditRecord next = oldest;
      if (next == null) {
        newest = record;
      } else if (next.number() != record.number() + 1 || !next.follows(record.hash())) {
        throw changed("record " + next.number() + " doesn't follow record " + record.number());
      }
      if (known != null
          && record.number() == known.number()
          && !record.hash().equals(known.hash())) {
        throw changed("record " + record.number() + " now has the hash " + record.hash());
      }
      oldest = record;
      count++;
    }
  }

  private static CommandFailedException changed(String how) {
    return new CommandFailedException(
        CommandFailedException.BAD_DATA, "the audit log was changed: " + how);
  }

  /// Returns the report, after all records have been read.
  ///
  /// @param cutoff the retention cutoff; records older than this may have been purged
  /// @throws CommandFailedException if a record is missing or modified
  String result(Instant cutoff) {
    if (known != null && known.number() > (newest == null ? 0 : newest.number())) {
      throw changed("record " + known.number() + " is missing");
    }
    if (newest == null || oldest == null) {
      return "The audit log is empty.\n";
    }
    if (oldest.number() == 1 && !oldest.follows("")) {
      throw changed("record 1 doesn't match its hash");
    }
    String comparison = known == null ? "" : compare(known, oldest, cutoff);
    boolean isAnchored =
        oldest.number() == 1 || (known != null && oldest.number() == known.number() + 1);
    String caveat =
        isAnchored
            ? ""
            : "The content of record %d can't be verified, because the record before it is gone.\n"
                .formatted(oldest.number());
    return "%d records, from %d to %d: the hash chain is intact.\n%s%sTo compare later: --known %s\n"
        .formatted(
            count,
            oldest.number(),
            newest.number(),
            caveat,
            comparison,
            AuditCheckpoint.of(newest, oldest).text());
  }

  private static String compare(AuditCheckpoint known, AuditRecord oldest, Instant cutoff) {
    AuditCheckpoint.Times times = known.times();
    if (oldest.number() <= known.number()) {
      if (times != null && oldest.number() > times.oldest()) {
        requireExpired(times.oldest(), times.oldestAt(), cutoff);
      }
      return "Record " + known.number() + " is unchanged.\n";
    }
    if (times == null) {
      throw new CommandFailedException(
          CommandFailedException.BAD_DATA,
          ("record %d of the audit log is missing, and --known has no time to show that AUDIT_RETENTION"
                  + " explains it; if the record is older than that, verify without --known and store the new value")
              .formatted(known.number()));
    }
    requireExpired(known.number(), times.newestAt(), cutoff);
    if (oldest.number() == known.number() + 1 && !oldest.follows(known.hash())) {
      throw changed("record " + oldest.number() + " doesn't follow record " + known.number());
    }
    return "Record " + known.number() + " is no longer retained and can't be compared.\n";
  }

  private static void requireExpired(long number, Instant at, Instant cutoff) {
    if (!at.isBefore(cutoff)) {
      throw changed(
          "record %d of %s is missing, but AUDIT_RETENTION removes only records from before %s"
              .formatted(number, at, cutoff));
    }
  }
}
