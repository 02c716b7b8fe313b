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
  /// Longer than gateways cache keys: 20 minutes for Istio, two hours for Amazon API Gateway.
  static final Duration PUBLICATION_PERIOD = Duration.ofDays(1);

  private final Instant modified;
  private Map<String, Instant> publishedSince = Map.of();

  /// @param modified when the file was last changed. Its first keys count as published since then
  SigningKeyRotation(Instant modified) {
    this.modified = modified;
  }

  /// Returns the key IDs with the preferred one first: those past their publication period in the
  /// file's order, and then the others, oldest first. Of two equally new keys, the later one in the
  /// file counts as older.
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
