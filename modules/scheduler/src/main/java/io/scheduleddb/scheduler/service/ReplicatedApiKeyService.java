package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ApiKeyService;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.scheduler.statemachine.ApiKeyTransitions;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Manages API keys and authenticates their tokens.
public final class ReplicatedApiKeyService implements ApiKeyService {
  /// The minimum interval between log entries that record the use of a key.
  private static final Duration USE_RECORD_INTERVAL = Duration.ofHours(1);

  private final CommandClient commandClient;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Instant> lastRecordedUse = new ConcurrentHashMap<>();

  public ReplicatedApiKeyService(CommandClient commandClient, InstantSource clock) {
    this.commandClient = commandClient;
    this.clock = clock;
  }

  @Override
  public Issued create(Draft draft) {
    KeyToken token = KeyToken.draw(random);
    ApiKey key =
        new ApiKey(
            token.id(),
            draft.name(),
            draft.scopes(),
            draft.binding(),
            List.of(KeySecret.of(token, random)),
            now(),
            draft.expiresAt(),
            null);
    return new Issued(commandClient.submit(new CredentialCommand.CreateKey(key)).key(), token);
  }

  @Override
  public Issued rotate(String id, Duration overlap) {
    KeyToken token = KeyToken.draw(id, random);
    Instant until = now().plus(overlap);
    CredentialCommand.RotateKey rotate =
        new CredentialCommand.RotateKey(id, KeySecret.of(token, random), until);
    return new Issued(commandClient.submit(rotate).key(), token);
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public void delete(String id) {
    commandClient.submit(new CredentialCommand.DeleteKey(id));
    lastRecordedUse.remove(id);
  }

  @Override
  public ApiKey key(String id, Consistency consistency) {
    commandClient.catchUp(consistency);
    ApiKey key = commandClient.reader().apiKeys().key(id);
    if (key == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, ApiKeyTransitions.missing(id));
    }
    return key;
  }

  @Override
  public Page<ApiKey> keys(String after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    return CommandClient.page(commandClient.reader().apiKeys().keys(after, limit + 1), limit);
  }

  @Override
  public Page<ApiKey> keys(NamespaceName owner, String after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    return CommandClient.page(
        commandClient.reader().apiKeys().keys(owner, after, limit + 1), limit);
  }

  /// Catches up and checks again before rejecting a token, because the key may have just been
  /// created or rotated through another node.
  @Override
  public @Nullable ApiKey authenticate(KeyToken token) {
    ApiKey key = findKey(token);
    if (key == null) {
      commandClient.catchUp(Consistency.LEADER);
      key = findKey(token);
    }
    if (key != null) {
      recordUse(key);
    }
    return key;
  }

  private @Nullable ApiKey findKey(KeyToken token) {
    ApiKey key = commandClient.reader().apiKeys().key(token.id());
    return key != null && key.accepts(token, clock.instant()) ? key : null;
  }

  /// Records the use of a key asynchronously, at most once per hour. A failure isn't retried until
  /// the next hour.
  private void recordUse(ApiKey key) {
    Instant now = now();
    Instant before = now.minus(USE_RECORD_INTERVAL);
    if (key.lastUsedAt() != null && key.lastUsedAt().isAfter(before)) {
      return;
    }
    Instant last = lastRecordedUse.get(key.id());
    if (last == null || !last.isAfter(before)) {
      lastRecordedUse.put(key.id(), now);
      var _ =
          commandClient
              .propose(new CredentialCommand.NoteKeyUse(key.id(), now))
              .exceptionally(_ -> null);
    }
  }
}
