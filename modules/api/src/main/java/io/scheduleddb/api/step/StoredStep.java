package io.scheduleddb.api.step;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A named step, sleep or group of an execution, without its value.
///
/// @param number its position in the order of creation, from 1
/// @param attempt the attempt that created it
/// @param endedAt null until its wait is over
/// @param until the deadline of its wait, or null
/// @param group empty unless `kind` is `CHILDREN`
public record StoredStep(
    String name,
    Kind kind,
    int number,
    int attempt,
    Instant startedAt,
    @Nullable Instant endedAt,
    @Nullable Instant until,
    ChildGroup group) {
  /// What the name stands for.
  public enum Kind {
    STEP,
    SLEEP,
    CHILDREN,
    /// A step that threw, and whose handler continued to a wait. Its value describes the error.
    FAILURE;

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  public boolean isDone() {
    return endedAt != null;
  }

  public StoredStep with(ChildCounts counts) {
    return with(endedAt, until, group.with(counts));
  }

  /// Returns a copy whose group has a child that starts at `start`.
  public StoredStep withChildAt(Instant start) {
    return with(
        endedAt,
        until,
        new ChildGroup(
            group.sealed(),
            group.current(),
            group.resolved(),
            group.round(),
            group.allDueAt(start)));
  }

  private StoredStep with(@Nullable Instant end, @Nullable Instant deadline, ChildGroup children) {
    return new StoredStep(name, kind, number, attempt, startedAt, end, deadline, children);
  }

  /// Returns a copy whose wait has begun.
  public StoredStep awaited(Instant deadline) {
    return with(
        null,
        deadline,
        new ChildGroup(true, group.current(), null, group.round(), group.latestStart()));
  }

  public StoredStep ended(Instant now) {
    return with(
        now,
        until,
        new ChildGroup(true, group.current(), group.current(), group.round(), group.latestStart()));
  }

  /// Returns a copy that must be awaited again, with a new deadline.
  public StoredStep reopened() {
    return with(
        null,
        null,
        new ChildGroup(
            group.sealed(), group.current(), null, group.round() + 1, group.latestStart()));
  }
}
