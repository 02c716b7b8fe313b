// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

/**
 * Recognizes branches that hold a permit or a pool's thread while they wait. No more of them are
 * ever pending than at an earlier suspension, so a missing one can't arrive until another returns.
 */
final class BranchLimit {
  private final PassState pass;

  BranchLimit(PassState pass) {
    this.pass = pass;
  }

  long pending() {
    return pass.calls.stream().filter(each -> each.isBranch && !each.isNested).count();
  }

  void suspending() {
    if (pending() > 0 && pass.marks.allowWakeUp()) {
      pass.marks.add(Mark.WIDTH, pass.stored.cursor() + " " + pending());
    }
  }

  /** Returns whether no suspension during a call had more pending branches than there are now. */
  boolean isReached(StepCall call) {
    long width =
        pass.marks
            .find(Mark.WIDTH, "")
            .filter(words ->
                call.since <= PassMarks.number(words, 0)
                    && PassMarks.number(words, 0) < call.rank.order())
            .mapToLong(words -> PassMarks.number(words, 1))
            .max()
            .orElse(1);
    return pending() >= width;
  }

  /** Returns whether as many branches as now have kept another out. An empty ID matches any. */
  boolean wasFull(String id) {
    return pass.marks.numbers(Mark.FULL, id, 1).anyMatch(count -> count == pending());
  }
}
