package io.scheduleddb.api.schedule;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Counts the work of schedule calculations, whose cost depends on user input.
///
/// Every loop in such a calculation reports its work to the current thread's meter. The unit is a
/// *step*, roughly the cost of testing one date against one rule (about 25 ns). A meter may block
/// to slow a calculation down, or throw to abort it. A meter never changes a result.
@FunctionalInterface
public interface WorkMeter {
  /// Counts nothing.
  WorkMeter NONE = _ -> {};

  /// The meter of the current thread; use [#current] and [#measure].
  ScopedValue<WorkMeter> CURRENT = ScopedValue.newInstance();

  /// Records steps that were just taken or are about to be taken.
  void charge(int steps);

  /// Announces that a calendar is about to be read from the store, at a cost that isn't known yet.
  default void loading() {}

  /// Records that the calculation has read a calendar of `bytes` bytes from the store and now holds
  /// it in memory.
  default void loaded(long bytes) {}

  /// Returns the meter of the current thread, or [#NONE].
  static WorkMeter current() {
    return CURRENT.orElse(NONE);
  }

  /// Runs `work` on the current thread and charges its calculations to this meter.
  default <T extends @Nullable Object> T measure(Supplier<T> work) {
    return ScopedValue.where(CURRENT, this).call(work::get);
  }
}
