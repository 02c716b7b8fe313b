package io.scheduleddb.api.service;

import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.secret.Secret;
import io.scheduleddb.api.service.JobService.Page;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Port: secrets. Their values are written, and never read back. Implemented by the scheduler,
/// called by the web. Blocks and refuses as [JobService] does.
public interface SecretService {

  /// Stores a value. Storing the current value again is not a rotation: earlier values are kept.
  ///
  /// @param overlap how long earlier values may still sign calls. If null, a new value ends them
  ///   immediately, and an unchanged value leaves their deadlines as they are
  Reply.SecretStored put(String name, String value, @Nullable Duration overlap);

  /// Removes a secret. Calls that need it fail from then on.
  void delete(String name);

  Secret secret(String name, Consistency consistency);

  /// In the order of their names, those behind `after`.
  Page<Secret> secrets(String after, int limit, Consistency consistency);
}
