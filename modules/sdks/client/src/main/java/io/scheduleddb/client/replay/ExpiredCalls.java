// Frozen inference: see package-info.java.
package io.scheduleddb.client.replay;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The missing calls for which the period has run out, and what happens if one arrives. */
final class ExpiredCalls {
  private final PassState pass;
  private final PassMarks marks;

  private final Set<String> ids = new HashSet<>();

  /** The calls without which this pass has delivered a later result. */
  private final Set<String> overtaken = new HashSet<>();

  /** One of those that has arrived after all. */
  private @Nullable String returned;

  /** Whether the handler has since made an added call instead of a stored one. */
  private boolean isOffPath;

  private boolean hasWork;

  ExpiredCalls(PassState pass) {
    this.pass = pass;
    marks = pass.marks;
    ids.addAll(marks.subjects(Mark.EXPIRED));
    marks.subjects(Mark.RETURNED).forEach(ids::remove);
  }

  boolean contains(String id) {
    return ids.contains(id);
  }

  void add(String id, StepCall withheld) {
    ids.add(id);
    marks.add(Mark.EXPIRED, id + " " + withheld.markId());
    String subject = id.equals(withheld.markId()) ? "its cancellation" : pass.history().nameOf(id);
    pass.host.log(
        "The call %s continues without %s, which this pass hasn't repeated in time; that is expected if a deployment has removed it"
            .formatted(withheld.id, subject));
  }

  void delivered(StepCall call) {
    for (String id : ids) {
      if (pass.history().rankOf(id).compareTo(call.rank) < 0) {
        overtaken.add(id);
      }
    }
  }

  /** Makes later passes wait for the expired calls again. */
  void awaitAgain() {
    ids.forEach(each -> marks.add(Mark.RETURNED, each));
  }

  void workStarts() {
    hasWork |= isOffPath;
  }

  /**
   * Returns the failure once an overtaken call has arrived and the handler has left its path, or
   * else null. Either alone is harmless: a limiter causes the first, and a deployment the second.
   */
  @Nullable RuntimeException lateClaim(StepCall call) {
    if (marks.has(Mark.DIVERGED, "")) {
      return failure(marks.subjects(Mark.DIVERGED).get(0), true);
    }
    if (overtaken.isEmpty()) {
      return null;
    }
    if (overtaken.contains(call.markId())) {
      returned = call.markId();
    } else if (replacesExpired(call)) {
      isOffPath = true;
      hasWork |= pass.stored.isDone(call.id);
    }
    String id = returned;
    if (id == null || !isOffPath) {
      return null;
    }
    // A call that keeps arriving after the suspension would wake the execution forever.
    boolean isFinal = hasWork || (pass.suspension != null && marks.has(Mark.RETURNED, id));
    awaitAgain();
    if (isFinal) {
      marks.add(Mark.DIVERGED, id);
    }
    return failure(id, isFinal);
  }

  private boolean replacesExpired(StepCall call) {
    return !call.isBranch
        && !call.isNested
        && !ids.contains(call.markId())
        && pass.history().unreached().anyMatch(each -> !each.isBranch() && ids.contains(each.id()));
  }

  private RuntimeException failure(String id, boolean isFinal) {
    String other = marks.objects(Mark.EXPIRED, id).findFirst().orElse("");
    return pass.host.newFailure(
        "%s finished before %s, but was repeated too late to be received first, so the handler could take both paths; move slow work into steps, and give each branch its own thread"
            .formatted(pass.history().nameOf(id), pass.history().nameOf(other)),
        isFinal);
  }
}
