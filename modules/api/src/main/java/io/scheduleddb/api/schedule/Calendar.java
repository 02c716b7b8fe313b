package io.scheduleddb.api.schedule;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.ResourceName;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/// A named set of exclusions that jobs can share.
///
/// @param name a [ResourceName], qualified with its namespace
/// @param revision the index of the log entry that last changed the calendar. It keeps increasing
///   even if the calendar is deleted and recreated
public record Calendar(
    String name,
    Exclusions exclusions,
    @Nullable String description,
    long revision,
    Instant createdAt,
    Instant updatedAt) {
  public Calendar {
    Invariant.check(ResourceName.isValid(NamespaceName.local(name)), "calendar name", name);
  }
}
