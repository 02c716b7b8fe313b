package io.scheduleddb.server.credentials;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Decides which key signs tokens. A token has only one signature, and gateways cache the published
/// keys, so a new key takes over only after it has been published for [#PUBLICATION_PERIOD], or
/// when no older key is left. Thread-safe.
final class SigningKeyRotation {
  /// Exceeds the time for which gateways cache keys: 20 minutes for Istio, and two hours for Amazon
  /// API Gateway.
  static final Duration PUBLICATION_PERIOD = Duration.ofDays(1);

  private final Instant modified;
  private Map<String, Instant> publishedSince = Map.of();

  /// @param modified when the key file was last changed. The keys that the file contains when it is
  ///   first read count as published since that time
  SigningKeyRotation(Instant modified) {
    this.modified = modified;
  }

  /// Returns the key IDs in order of preference. Keys that have been published for at least
  /// [#PUBLICATION_PERIOD] come first, in the file's order. The other keys follow, oldest first. If
  /// two of those were added at the same time, the one further down in the file counts as older.
  synchronized List<String> order(List<String> keys, Instant now) {
    Instant added = publishedSince.isEmpty() ? modified : now;
    Map<String, Instant> since = new HashMap<>();
    keys.forEach(id -> since.put(id, publishedSince.getOrDefault(id, added)));
    publishedSince = since;
    Instant cutoff = now.minus(PUBLICATION_PERIOD);
    List<String> ordered = new ArrayList<>();
    keys.stream().filter(id -> !since(id).isAfter(cutoff)).forEach(ordered::add);
    keys.reversed().stream()
        .filter(id -> since(id).isAfter(cutoff))
        .sorted(Comparator.comparing(this::since))
        .forEach(ordered::add);
    return List.copyOf(ordered);
  }

  private Instant since(String id) {
    return publishedSince.getOrDefault(id, modified);
  }
}
