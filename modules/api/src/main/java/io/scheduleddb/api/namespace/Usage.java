package io.scheduleddb.api.namespace;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/// How much a namespace stores, in the logical bytes of [StoredSize].
///
/// @param bytes the size of each kind of data; kinds with a size of zero are omitted
public record Usage(Map<Kind, Long> bytes) {
  /// The usage of an empty namespace.
  public static final Usage NONE = new Usage(Map.of());

  /// The kinds of stored data.
  public enum Kind {
    /// Jobs in any status.
    JOBS,
    /// Outcomes and attempts, including those of deleted jobs until they are purged.
    HISTORY,
    CALENDARS,
    SECRETS,
    QUEUES,
    KEYS;

    /// Returns the name in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public Usage {
    bytes =
        bytes.entrySet().stream()
            .filter(each -> each.getValue() != 0)
            .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /// Returns the bytes of one kind.
  public long bytes(Kind kind) {
    return bytes.getOrDefault(kind, 0L);
  }

  /// Returns the total size of all kinds of data. This is the value that `max_bytes` limits.
  public long total() {
    long total = 0;
    for (long each : bytes.values()) {
      total += each;
    }
    return total;
  }
}
