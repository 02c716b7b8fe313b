package io.scheduleddb.api.audit;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// Selects records of the audit log. A null component matches everything.
///
/// @param actor the name or ID of a key
/// @param from the start of the period (inclusive)
/// @param to the end of the period (exclusive)
public record AuditFilter(
    @Nullable String actor,
    @Nullable String address,
    @Nullable String action,
    @Nullable String subject,
    AuditEntry.@Nullable Result result,
    @Nullable Instant from,
    @Nullable Instant to) {

  /// Matches every record.
  public static final AuditFilter NONE = new AuditFilter(null, null, null, null, null, null, null);

  /// Returns whether a record matches.
  public boolean shows(AuditRecord line) {
    AuditEntry entry = line.entry();
    AuditedRequest request = entry.request();
    return (actor == null || actor.equals(request.actor()) || actor.equals(request.key()))
        && (address == null || address.equals(request.address()))
        && (action == null || action.equals(request.action()))
        && (subject == null || subject.equals(entry.subject()))
        && (result == null || result == entry.result())
        && (from == null || !line.at().isBefore(from))
        && (to == null || line.at().isBefore(to));
  }
}
