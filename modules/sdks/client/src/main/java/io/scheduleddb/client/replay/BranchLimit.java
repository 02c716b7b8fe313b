package io.scheduleddb.client.replay;

import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Recognizes branches that hold a permit or a pool's thread while they wait. No more of them are
 * ever pending than at an earlier suspension, so a missing one can't arrive until another returns.
 */
final class BranchLimit {
  private final PassState pass;

  /** The order and the number of pending branches at the suspension. */
  private @Nullable String place;

  BranchLimit(PassState pass) {
    this.pass = pass;
  }

  private long pending() {
    return pass.calls.stream().filter(each -> each.isBranch && !each.isNested).count();
  }

  void suspending() {
    if (pending() > 0 && pass.marks.allowWakeUp()) {
      place = pass.stored.cursor() + " " + pending();
      pass.marks.add(Mark.WIDTH, place);
    }
  }

  /** Records that the branches of the suspension seem to have kept another out. */
  void markFull() {
    if (place != null) {
      pass.marks.add(Mark.FULL, place);
    }
  }

  /** Records that a late call is arriving alongside the pending ones after all. */
  void admitted() {
    pass.marks.add(Mark.WIDTH, pass.received + " " + (pending() + 1));
  }

  private LongStream widths(long from, long until) {
    return pass.marks
        .numbers(Mark.WIDTH, "", 0)
        .filter(order -> from <= order && order < until)
        .distinct()
        .flatMap(order -> pass.marks.numbers(Mark.WIDTH, order + " ", 1));
  }

  /** Returns whether no suspension during a call had more pending branches than there are now. */
  boolean isReached(StepCall call) {
    return pending() >= widths(call.since, call.rank.order()).max().orElse(1);
  }

  /** Returns whether as many branches as now have kept another out, in a range of orders. */
  boolean wasFull(long from, long until) {
    long count = pending();
    return count > 0
        && pass.marks
            .numbers(Mark.FULL, "", 0)
            .filter(order -> from <= order && order < until)
            .anyMatch(order ->
                widths(order, order + 1).max().orElse(0) == count
                    && pass.marks
                        .numbers(Mark.FULL, order + " ", 1)
                        .anyMatch(each -> each == count));
  }
}
