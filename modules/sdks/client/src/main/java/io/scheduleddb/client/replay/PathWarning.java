// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.CallHistory.PastCall;
import java.util.List;
import java.util.Optional;

/** Reports an execution that ends without stored calls that may have followed a race. */
final class PathWarning {
  private PathWarning() {}

  static void check(PassState pass) {
    PassMarks marks = pass.marks;
    if (!marks.has(Mark.BRANCH, "")) {
      return;
    }
    CallHistory history = pass.history();
    // A new call that merely continues its branch doesn't depend on a winner.
    List<String> added =
        marks.subjects(Mark.ADDED).stream().filter(id -> !marks.has(Mark.BRANCH, id)).toList();
    PastCall skipped =
        history
            .unreached()
            .filter(each ->
                added.isEmpty()
                    ? marks.has(Mark.RIVAL, each.id())
                    : !each.isBranch() || (each.role() == Mark.FOLLOWER && !each.isWait()))
            .findFirst()
            .orElse(null);
    if (skipped == null) {
      return;
    }
    // If the last pass has returned to the first path, the added call is the one that it skips.
    Optional<StepCall> other =
        pass.made.values().stream()
            .filter(each -> added.contains(each.markId()))
            .findFirst()
            .or(() ->
                pass.made.values().stream()
                    .filter(each -> each.role != Mark.BRANCH && marks.has(each.role, each.markId()))
                    .findFirst())
            .or(() ->
                pass.made.values().stream()
                    .filter(each -> each.isDelivered)
                    .reduce((earlier, later) -> later));
    String predicate =
        "%sends without %s, which an earlier pass made. Unless a deployment has changed them, a race has changed its winner; return the winner from a step, and act on that value"
            .formatted(
                other.map(each -> "has called " + each.id + " but ").orElse(""),
                history.nameOf(skipped.id()));
    pass.host.log("The handler " + predicate);
    pass.host.warn("path", predicate);
  }
}
