package io.scheduleddb.api.step;

import java.time.Instant;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/// A named step, sleep, group or event of an execution, without its value.
///
/// @param number its position in the order of creation, from 1
/// @param attempt the attempt that created it
/// @param endedAt null until its wait is over
/// @param until the deadline of its wait, or null
/// @param group empty unless `kind` is `CHILDREN`
/// @param storedOrder see [#order]; 0 if it isn't done, or if release 1.2 stored it
/// @param isExpiredEvent whether it is a wait for an event that has timed out
/// @param hasEventId whether it is an event that was sent with an ID, so that others may follow
public record StoredStep(
    String name,
    Kind kind,
    int number,
    int attempt,
    Instant startedAt,
    @Nullable Instant endedAt,
    @Nullable Instant until,
    ChildGroup group,
    int storedOrder,
    boolean isExpiredEvent,
    boolean hasEventId) {
  /// What the name stands for.
  public enum Kind {
    STEP,
    SLEEP,
    CHILDREN,
    /// A step that has failed, and whose handler has continued. Its value describes the error.
    FAILURE,
    /// A step whose value another caller stores.
    EVENT;

    public boolean isWait() {
      return this != STEP && this != FAILURE;
    }

    /// Returns the name used in the API.
    public String text() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /// Returns a step that isn't done, and whose wait hasn't begun.
  public static StoredStep of(String name, Kind kind, int number, int attempt, Instant startedAt) {
    return new StoredStep(
        name, kind, number, attempt, startedAt, null, null, ChildGroup.EMPTY, 0, false, false);
  }

  /// Returns the position of a step that is done in the order of finishing, from 1. Release 1.2
  /// created a step when it finished, and had one wait at a time.
  public int order() {
    return storedOrder == 0 ? number : storedOrder;
  }

  public boolean isDone() {
    return endedAt != null;
  }

  public StoredStep with(ChildCounts counts) {
    return with(endedAt, until, group.with(counts));
  }

  /// Returns a copy whose default timeout counts from `time`, unless it counts from a later one.
  /// Any other step stays as it is.
  public StoredStep activeAt(Instant time) {
    return group.activeAt() == null || !time.isAfter(group.activeAt())
        ? this
        : with(endedAt, until, group.withActiveAt(time));
  }

  /// Returns a copy whose group has the default timeout, counted from `time`.
  public StoredStep withDefaultTimeout(Instant time) {
    return with(endedAt, until, group.withActiveAt(time));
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
            group.allDueAt(start),
            group.activeAt()));
  }

  private StoredStep with(@Nullable Instant end, @Nullable Instant deadline, ChildGroup children) {
    return new StoredStep(
        name,
        kind,
        number,
        attempt,
        startedAt,
        end,
        deadline,
        children,
        end == null ? 0 : storedOrder,
        isExpiredEvent,
        hasEventId);
  }

  private StoredStep with(int order, boolean isExpired, boolean hasId) {
    return new StoredStep(
        name, kind, number, attempt, startedAt, endedAt, until, group, order, isExpired, hasId);
  }

  public StoredStep withOrder(int order) {
    return with(order, isExpiredEvent, hasEventId);
  }

  public StoredStep withEventId() {
    return with(storedOrder, isExpiredEvent, true);
  }

  /// Returns a copy that has reached its deadline.
  public StoredStep expired() {
    return with(storedOrder, kind == Kind.EVENT, hasEventId);
  }

  /// Returns a copy whose wait has begun.
  public StoredStep awaited(Instant deadline) {
    return with(
        null,
        deadline,
        new ChildGroup(
            true, group.current(), null, group.round(), group.latestStart(), group.activeAt()));
  }

  public StoredStep ended(Instant now) {
    return with(
        now,
        until,
        new ChildGroup(
            true,
            group.current(),
            group.current(),
            group.round(),
            group.latestStart(),
            group.activeAt()));
  }

  /// Returns a copy that must be awaited again, with a new deadline.
  public StoredStep reopened() {
    return with(
        null,
        null,
        new ChildGroup(
            group.sealed(), group.current(), null, group.round() + 1, group.latestStart(), null));
  }
}
