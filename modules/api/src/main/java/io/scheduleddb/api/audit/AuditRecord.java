package io.scheduleddb.api.audit;

import io.scheduleddb.api.Sha256;
import java.time.Instant;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// A record of the audit log. Records form a hash chain: each hash covers the record and the
/// previous hash, so changing, removing or inserting a record changes all later hashes.
///
/// @param number the previous record's number plus one
/// @param hash SHA-256 in hexadecimal
public record AuditRecord(long number, Instant at, AuditEntry entry, String hash) {

  /// Creates the record that follows `before`.
  ///
  /// @param before null for the first record
  public static AuditRecord after(@Nullable AuditRecord before, Instant at, AuditEntry entry) {
    long number = before == null ? 1 : before.number + 1;
    String previous = before == null ? "" : before.hash;
    return new AuditRecord(number, at, entry, hash(previous, number, at, entry));
  }

  /// Verifies this record's hash, given the hash of the `previous` record.
  public boolean follows(String previous) {
    return hash.equals(hash(previous, number, at, entry));
  }

  /// Hashes a record as plain lines of text, so that users can recompute the hash from an API
  /// response.
  private static String hash(String previous, long number, Instant at, AuditEntry entry) {
    AuditedRequest request = entry.request();
    String text =
        String.join(
            "\n",
            previous,
            Long.toString(number),
            Long.toString(at.toEpochMilli()),
            request.actor(),
            Objects.requireNonNullElse(request.key(), ""),
            request.address(),
            request.action(),
            Objects.requireNonNullElse(entry.subject(), ""),
            entry.result().text(),
            Integer.toString(entry.count()));
    return Sha256.hex(text);
  }
}
