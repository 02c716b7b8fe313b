package io.scheduleddb.web.binding;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.service.SecretService;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// A [SecretService] for a key that is restricted to some jobs. Secrets are shared by all jobs of a
/// namespace, so every operation is forbidden.
record BoundSecretService() implements SecretService {
  private static ProblemException refusal() {
    return BoundJobs.forbidden("it covers only some jobs, but secrets are shared by all jobs");
  }

  @Override
  public Reply.SecretStored put(String name, String value, @Nullable Duration overlap) {
    throw refusal();
  }

  @Override
  public void delete(String name) {
    throw refusal();
  }

  @Override
  public Secret secret(String name, Consistency consistency) {
    throw refusal();
  }

  @Override
  public @Nullable String signingDefect(String name) {
    return null;
  }

  @Override
  public Page<Secret> secrets(String after, int limit, Consistency consistency) {
    throw refusal();
  }
}
