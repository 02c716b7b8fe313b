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

/// Port: API keys. Implemented by the scheduler, called by the web. Blocks and refuses as
/// [JobService] does.
public interface ApiKeyService {

  /// Makes a key. Its token is told this once, and known to nobody afterwards.
  Issued create(Draft draft);

  /// Gives a key another token.
  ///
  /// @param overlap for how long the one before is still taken
  Issued rotate(String id, Duration overlap);

  /// Once this returns, this node takes the key no more; the others follow within milliseconds.
  void delete(String id);

  ApiKey key(String id, Consistency consistency);

  /// In the order of their ids, those behind `after`.
  Page<ApiKey> keys(String after, int limit, Consistency consistency);

  /// Returns the keys that belong to one namespace, in the same order.
  Page<ApiKey> keys(NamespaceName owner, String after, int limit, Consistency consistency);

  /// The key of a client that sends `token`; null when there is none that takes it.
  @Nullable ApiKey authenticate(KeyToken token);

  /// What a user says of a new key.
  record Draft(String name, Set<Scope> scopes, KeyBinding binding, @Nullable Instant expiresAt) {}

  /// A key with its new token.
  record Issued(ApiKey key, KeyToken token) {}
}
