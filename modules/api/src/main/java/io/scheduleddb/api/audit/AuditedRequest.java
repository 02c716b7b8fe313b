package io.scheduleddb.api.audit;

import org.jspecify.annotations.Nullable;

/// A request as recorded in the audit log.
///
/// @param actor the name of the API key or other identity
/// @param key the key's ID; null if the request had no key
/// @param address the client's address
/// @param action the method and path, with `{id}` as a placeholder for the subject
public record AuditedRequest(String actor, @Nullable String key, String address, String action) {
  /// The request being served. Bound only if auditing is enabled.
  public static final ScopedValue<AuditedRequest> CURRENT = ScopedValue.newInstance();
}
