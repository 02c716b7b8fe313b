package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.secret.Secret.Sealed;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.secret.SigningSecretText;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.SecretService;
import io.scheduleddb.scheduler.statemachine.SecretTransitions;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Serves requests for secrets, and encrypts each value before it leaves this node.
public record ReplicatedSecretService(
    CommandClient commandClient, SecretCipher cipher, InstantSource clock)
    implements SecretService {

  /// How many times a request is tried while other requests keep changing the same secret.
  private static final int MAX_ATTEMPTS = 5;

  @Override
  public Reply.SecretStored put(String name, String value, @Nullable Duration overlap) {
    for (int attempt = 1; ; attempt++) {
      try {
        return tryPut(name, value, overlap);
      } catch (ProblemException e) {
        if (e.problem().kind() != Problem.Kind.PRECONDITION_FAILED || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  private Reply.SecretStored tryPut(String name, String value, @Nullable Duration overlap) {
    SecretCipher shared = cipher.forStorage(name);
    String sealed = shared.seal(name, value);
    commandClient.catchUp(Consistency.LINEARIZABLE);
    Secret stored = commandClient.reader().secrets().secret(name);
    Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
    Instant until = overlap == null ? now : now.plus(overlap);
    if (stored == null || !value.equals(openOrNull(name, stored.values().getFirst()))) {
      return submit(new CredentialCommand.PutSecret(name, sealed, until));
    }
    List<Sealed> previous =
        stored.values().stream()
            .skip(1)
            .map(older -> overlap == null ? older : older.expiringBy(until))
            .filter(older -> older.isValid(now))
            .map(older -> resealed(name, older, shared))
            .toList();
    var unchanged =
        new CredentialCommand.PutSecret.Unchanged(stored.values().getFirst().text(), previous);
    return submit(new CredentialCommand.PutSecret(name, sealed, now, unchanged));
  }

  /// Encrypts a value with the newest key, so that the operator can retire the old key.
  private Sealed resealed(String name, Sealed value, SecretCipher shared) {
    String plain = openOrNull(name, value);
    return plain == null ? value : new Sealed(shared.seal(name, plain), value.until());
  }

  /// Decrypts a value. Returns null instead of failing if its key is lost, because the user repairs
  /// such a secret by overwriting it.
  private @Nullable String openOrNull(String name, Sealed value) {
    try {
      return cipher.open(name, value.text());
    } catch (ProblemException undecryptable) {
      return null;
    }
  }

  private Reply.SecretStored submit(CredentialCommand.PutSecret put) {
    return commandClient.submit(put);
  }

  @Override
  public void delete(String name) {
    commandClient.submit(new CredentialCommand.DeleteSecret(name));
  }

  @Override
  public Secret secret(String name, Consistency consistency) {
    commandClient.catchUp(consistency);
    Secret secret = commandClient.reader().secrets().secret(name);
    if (secret == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, SecretTransitions.missing(name));
    }
    return secret;
  }

  @Override
  public @Nullable String signingDefect(String name) {
    Secret secret = commandClient.reader().secrets().secret(name);
    String value = secret == null ? null : openOrNull(name, secret.values().getFirst());
    return value == null ? null : SigningSecretText.defect(value);
  }

  @Override
  public Page<Secret> secrets(String after, int limit, Consistency consistency) {
    commandClient.catchUp(consistency);
    return CommandClient.page(commandClient.reader().secrets().secrets(after, limit + 1), limit);
  }
}
