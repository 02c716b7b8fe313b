package io.scheduleddb.api.service;

import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.service.JobService.Page;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Port for managing secrets, whose values are write-only. Blocks and reports errors like
/// [JobService].
public interface SecretService {

  /// Stores a value. Storing the current value again is not a rotation: earlier values are kept.
  ///
  /// @param overlap how long earlier values may still sign calls. If it is null and the value is
  ///   new, the earlier values expire immediately. If it is null and the value is unchanged, they
  ///   keep their expiry times
  Reply.SecretStored put(String name, String value, @Nullable Duration overlap);

  /// Deletes a secret. Calls that need it fail from then on.
  void delete(String name);

  Secret secret(String name, Consistency consistency);

  /// Returns why a secret in this node's store can't be used to sign calls. The text has no
  /// subject, so that the caller can put the secret's name in front. Returns null if the secret is
  /// suitable, doesn't exist or can't be decrypted.
  @Nullable String signingDefect(String name);

  /// Returns the secrets after `after`, ordered by name.
  Page<Secret> secrets(String after, int limit, Consistency consistency);
}
