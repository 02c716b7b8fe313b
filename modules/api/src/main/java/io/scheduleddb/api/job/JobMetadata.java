package io.scheduleddb.api.job;

import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Descriptive fields for displaying and finding a job. They don't affect delivery.
///
/// @param name the display name, which doesn't have to be unique
/// @param labels sorted by key
public record JobMetadata(
    @Nullable String name, @Nullable String description, SortedMap<String, String> labels) {
  public static final JobMetadata NONE = new JobMetadata(null, null, Collections.emptySortedMap());

  public JobMetadata {
    labels =
        labels.isEmpty()
            ? Collections.emptySortedMap()
            : Collections.unmodifiableSortedMap(new TreeMap<>(labels));
  }

  /// Returns the approximate size, in characters.
  int length() {
    int length =
        (name == null ? 0 : name.length()) + (description == null ? 0 : description.length());
    for (Map.Entry<String, String> label : labels.entrySet()) {
      length += label.getKey().length() + label.getValue().length();
    }
    return length;
  }
}
