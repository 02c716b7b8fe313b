package io.scheduleddb.web.access;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ApiKeyService;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Prevents a caller from obtaining a key that outlives the caller's own key. Also prevents a
/// caller who is restricted to some namespaces from naming a key after a built-in actor of the
/// audit log.
///
/// @param expiry when the caller's API key expires; null if it never does, or if the caller uses no
///   stored key
public record KeyIssuingRules(AccessRights rights, @Nullable Instant expiry) {
  /// The names of the callers that have no stored key, as the audit log shows them.
  private static final Set<String> BUILT_IN_ACTORS =
      Set.of(AccessRights.ADMINISTRATOR.name(), AccessRights.ANYONE.name());

  /// Returns the rules for a caller.
  public static KeyIssuingRules of(AccessRights rights, ApiKeyService keys) {
    String id = rights.key();
    return new KeyIssuingRules(
        rights, id == null ? null : keys.key(id, Consistency.LOCAL).expiresAt());
  }

  /// Returns the key to create. If `draft` has no expiry, the new key expires when the caller's key
  /// does.
  ///
  /// @throws ProblemException if the caller may not create the key
  public ApiKeyService.Draft limited(ApiKeyService.Draft draft) {
    if (rights.binding().isOfSomeNamespaces() && BUILT_IN_ACTORS.contains(draft.name())) {
      throw new ProblemException(
          Problem.field(
              "/name",
              "\"" + draft.name() + "\" is reserved for the audit log; choose another name"));
    }
    if (draft.expiresAt() == null) {
      return new ApiKeyService.Draft(draft.name(), draft.scopes(), draft.binding(), expiry);
    }
    if (outlivesCaller(draft.expiresAt())) {
      throw new ProblemException(
          Problem.field(
              "/expires_at",
              "%s must not be later than %s, when the requesting key expires"
                  .formatted(draft.expiresAt(), expiry)));
    }
    return draft;
  }

  /// Throws if `key` outlives the caller's own key, because rotating it would give the caller a
  /// valid token for it.
  public void requireRotatable(ApiKey key) {
    if (outlivesCaller(key.expiresAt())) {
      throw new ProblemException(
          Problem.Kind.FORBIDDEN,
          "the API key \"%s\" expires at %s, so it can't rotate key %s, which is valid for longer"
              .formatted(rights.name(), expiry, key.id()));
    }
  }

  private boolean outlivesCaller(@Nullable Instant other) {
    return expiry != null && (other == null || other.isAfter(expiry));
  }
}
