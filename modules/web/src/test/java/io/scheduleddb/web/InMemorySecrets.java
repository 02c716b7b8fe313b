package io.scheduleddb.web;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.secret.SigningSecretText;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.SecretService;
import java.time.Duration;
import java.util.List;
import java.util.TreeMap;

/// Stores secrets in memory.
public final class InMemorySecrets implements SecretService {
  private final TreeMap<String, Secret> secrets = new TreeMap<>();
  private final TreeMap<String, String> values = new TreeMap<>();

  @Override
  public synchronized Reply.SecretStored put(String name, String value, Duration overlap) {
    values.put(name, value);
    Secret before = secrets.get(name);
    Secret after =
        before == null
            ? new Secret(
                name,
                List.of(new Secret.Sealed("sealed", null)),
                InMemoryScheduling.NOW,
                InMemoryScheduling.NOW)
            : before.rotated(
                "sealed",
                InMemoryScheduling.NOW.plus(overlap == null ? Duration.ZERO : overlap),
                InMemoryScheduling.NOW);
    secrets.put(name, after);
    return new Reply.SecretStored(after, before == null);
  }

  @Override
  public synchronized void delete(String name) {
    secrets.remove(secret(name, Consistency.LOCAL).name());
  }

  @Override
  public synchronized Secret secret(String name, Consistency consistency) {
    Secret secret = secrets.get(name);
    if (secret == null) {
      throw new ProblemException(Problem.Kind.NOT_FOUND, "there is no secret \"" + name + "\"");
    }
    return secret;
  }

  @Override
  public synchronized Page<Secret> secrets(String after, int limit, Consistency consistency) {
    List<Secret> behind = List.copyOf(secrets.tailMap(after, false).values());
    return new Page<>(behind.stream().limit(limit).toList(), behind.size() > limit);
  }

  @Override
  public synchronized String signingDefect(String name) {
    return secrets.containsKey(name) ? SigningSecretText.defect(values.get(name)) : null;
  }
}
