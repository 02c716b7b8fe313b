package io.scheduleddb.web;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ApiKeyService;
import io.scheduleddb.api.service.JobService.Page;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Stores API keys in memory, with a fixed clock.
public final class InMemoryApiKeys implements ApiKeyService {
  private final TreeMap<String, ApiKey> keys = new TreeMap<>();
  private final Random random = new Random(1);
  private boolean leaderless;

  /// Makes all later reads that need the leader fail.
  synchronized void loseLeader() {
    leaderless = true;
  }

  @Override
  public synchronized Issued create(Draft draft) {
    KeyToken token = KeyToken.draw(random);
    ApiKey key =
        new ApiKey(
            token.id(),
            draft.name(),
            draft.scopes(),
            draft.binding(),
            List.of(KeySecret.of(token, random)),
            InMemoryScheduling.NOW,
            draft.expiresAt(),
            null);
    keys.put(key.id(), key);
    return new Issued(key, token);
  }

  @Override
  public synchronized Issued rotate(String id, Duration overlap) {
    KeyToken token = KeyToken.draw(id, random);
    KeySecret secret = KeySecret.of(token, random);
    ApiKey key =
        key(id, Consistency.LOCAL)
            .rotated(secret, InMemoryScheduling.NOW.plus(overlap), InMemoryScheduling.NOW);
    keys.put(id, key);
    return new Issued(key, token);
  }

  @Override
  public synchronized void delete(String id) {
    keys.remove(key(id, Consistency.LOCAL).id());
  }

  @Override
  public synchronized ApiKey key(String id, Consistency consistency) {
    if (leaderless && consistency != Consistency.LOCAL) {
      throw new ProblemException(Problem.Kind.UNAVAILABLE, "there is no leader");
    }
    ApiKey key = keys.get(id);
    if (key == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no API key " + id);
    }
    return key;
  }

  @Override
  public synchronized Page<ApiKey> keys(String after, int limit, Consistency consistency) {
    List<ApiKey> behind = List.copyOf(keys.tailMap(after, false).values());
    return new Page<>(behind.stream().limit(limit).toList(), behind.size() > limit);
  }

  @Override
  public synchronized Page<ApiKey> keys(
      NamespaceName owner, String after, int limit, Consistency consistency) {
    List<ApiKey> own =
        keys.tailMap(after, false).values().stream()
            .filter(key -> key.binding().owner().equals(owner))
            .toList();
    return new Page<>(own.stream().limit(limit).toList(), own.size() > limit);
  }

  @Override
  public synchronized @Nullable ApiKey authenticate(KeyToken token) {
    ApiKey key = keys.get(token.id());
    return key != null && key.accepts(token, InMemoryScheduling.NOW) ? key : null;
  }
}
