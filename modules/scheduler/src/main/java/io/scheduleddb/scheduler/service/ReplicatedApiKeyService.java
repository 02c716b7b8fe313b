package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeySecret;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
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

/// Takes users' requests about API keys, and recognises those who have one.
public final class ReplicatedApiKeyService implements ApiKeyService {
  /// How often the log is told that a key is used.
  private static final Duration USE_NOTED = Duration.ofHours(1);

  private final CommandClient requests;
  private final InstantSource clock;
  private final SecureRandom random = new SecureRandom();
  private final Map<String, Instant> noted = new ConcurrentHashMap<>();

  public ReplicatedApiKeyService(CommandClient requests, InstantSource clock) {
    this.requests = requests;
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
    return issued(new Command.CreateKey(key), token);
  }

  @Override
  public Issued rotate(String id, Duration overlap) {
    KeyToken token = KeyToken.draw(id, random);
    Instant until = now().plus(overlap);
    return issued(new Command.RotateKey(id, KeySecret.of(token, random), until), token);
  }

  private Issued issued(Command command, KeyToken token) {
    return new Issued(((Reply.KeyStored) requests.submit(command)).key(), token);
  }

  private Instant now() {
    return clock.instant().truncatedTo(ChronoUnit.MILLIS);
  }

  @Override
  public void delete(String id) {
    requests.submit(new Command.DeleteKey(id));
    noted.remove(id);
  }

  @Override
  public ApiKey key(String id, Consistency consistency) {
    requests.catchUp(consistency);
    ApiKey key = requests.reader().apiKeys().key(id);
    if (key == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, ApiKeyTransitions.missing(id));
    }
    return key;
  }

  @Override
  public Page<ApiKey> keys(String after, int limit, Consistency consistency) {
    requests.catchUp(consistency);
    return CommandClient.page(requests.reader().apiKeys().keys(after, limit + 1), limit);
  }

  @Override
  public Page<ApiKey> keys(NamespaceName owner, String after, int limit, Consistency consistency) {
    requests.catchUp(consistency);
    return CommandClient.page(requests.reader().apiKeys().keys(owner, after, limit + 1), limit);
  }

  /// A key that this node doesn't take may have been made, or got another token, a moment ago at
  /// another node: then this one catches up and looks again.
  @Override
  public @Nullable ApiKey authenticate(KeyToken token) {
    ApiKey key = accepting(token);
    if (key == null) {
      requests.catchUp(Consistency.LEADER);
      key = accepting(token);
    }
    if (key != null) {
      noteUse(key);
    }
    return key;
  }

  private @Nullable ApiKey accepting(KeyToken token) {
    ApiKey key = requests.reader().apiKeys().key(token.id());
    return key != null && key.accepts(token, clock.instant()) ? key : null;
  }

  /// Nobody waits for it, and it is tried again an hour later if it came to nothing.
  private void noteUse(ApiKey key) {
    Instant now = now();
    Instant before = now.minus(USE_NOTED);
    if (key.lastUsedAt() != null && key.lastUsedAt().isAfter(before)) {
      return;
    }
    Instant last = noted.get(key.id());
    if (last == null || !last.isAfter(before)) {
      noted.put(key.id(), now);
      var _ = requests.propose(new Command.NoteKeyUse(key.id(), now)).exceptionally(_ -> null);
    }
  }
}
