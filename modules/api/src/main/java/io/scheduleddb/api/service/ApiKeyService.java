package io.scheduleddb.api.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.JobService.Page;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Port for managing API keys. Blocks and reports errors like [JobService].
public interface ApiKeyService {

  /// Creates a key. Its token is returned only once and can't be retrieved later.
  Issued create(Draft draft);

  /// Issues a new token for a key.
  ///
  /// @param overlap how long the previous token stays valid
  Issued rotate(String id, Duration overlap);

  /// Deletes a key. Other nodes reject the key only once they have applied the deletion, so a
  /// request must be authenticated again after its node has caught up with the log.
  void delete(String id);

  ApiKey key(String id, Consistency consistency);

  /// Returns the keys after `after`, ordered by ID.
  Page<ApiKey> keys(String after, int limit, Consistency consistency);

  /// Returns the keys after `after` that belong to the namespace `owner`, ordered by ID.
  Page<ApiKey> keys(NamespaceName owner, String after, int limit, Consistency consistency);

  /// Returns the key for which `token` is valid, or null.
  @Nullable ApiKey authenticate(KeyToken token);

  /// The user-supplied properties of a new key.
  record Draft(String name, Set<Scope> scopes, KeyBinding binding, @Nullable Instant expiresAt) {}

  /// A key with its new token.
  record Issued(ApiKey key, KeyToken token) {}
}
