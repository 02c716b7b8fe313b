package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The missing calls for which the period has run out, and what happens if one arrives. */
final class ExpiredCalls {
  /** A call that follows a delivery this closely was blocked by it, as by a permit. */
  private static final long HANDOVER_MS = 2 * PassTimer.GRACE_MS;

  private final PassState pass;
  private final PassMarks marks;

  /** Whether new work has started since the expiry of each call. */
  private final Map<String, Boolean> hasWork = new HashMap<>();

  /** The first later result that this pass has delivered without each call. */
  private final Map<String, StepCall> overtakers = new HashMap<>();

  private final Set<Thread> receivers = new HashSet<>();
  private long deliveredAt;

  ExpiredCalls(PassState pass) {
    this.pass = pass;
    marks = pass.marks;
    marks.subjects(Mark.EXPIRED).forEach(id -> hasWork.put(id, true));
    marks.subjects(Mark.RETURNED).forEach(hasWork::remove);
  }

  boolean contains(String id) {
    return hasWork.containsKey(id);
  }

  void add(String id, StepCall withheld) {
    hasWork.put(id, false);
    marks.add(Mark.EXPIRED, id + " " + withheld.markId());
    String subject = id.equals(withheld.markId()) ? "its cancellation" : pass.history().nameOf(id);
    pass.host.log(
        "The call %s continues without %s, which this pass hasn't repeated in time; that is expected if a deployment has removed it"
            .formatted(withheld.id, subject));
  }

  void delivered(StepCall call) {
    for (String id : hasWork.keySet()) {
      if (pass.history().rankOf(id).compareTo(call.rank) < 0) {
        overtakers.putIfAbsent(id, call);
      }
      receivers.add(call.thread);
      deliveredAt = pass.timer.millis();
    }
  }

  void workStarts() {
    hasWork.replaceAll((id, before) -> true);
  }

  /** Returns the failure for a call whose result another has overtaken, or else null. */
  @Nullable RuntimeException lateClaim(StepCall call) {
    if (marks.has(Mark.DIVERGED, "")) {
      return failure(marks.subjects(Mark.DIVERGED).get(0), true);
    }
    if (overtakers.isEmpty()) {
      return null;
    }
    String id = call.markId();
    if (!overtakers.containsKey(id)) {
      return null;
    } else if (wasQueued(call) || pass.cannotRace(overtakers.get(id))) {
      marks.add(Mark.LIMITED, String.valueOf(overtakers.get(id).rank.order()));
      return null;
    }
    // A call that keeps arriving after the suspension would wake the execution forever.
    boolean isFinal =
        hasWork.getOrDefault(id, true) || (pass.suspension != null && marks.has(Mark.RETURNED, id));
    hasWork.keySet().forEach(each -> marks.add(Mark.RETURNED, each));
    if (isFinal) {
      marks.add(Mark.DIVERGED, id);
    }
    return failure(id, isFinal);
  }

  private boolean wasQueued(StepCall call) {
    long order = pass.history().rankOf(call.markId()).order();
    return marks.has(Mark.FULL, "")
        || marks.numbers(Mark.LIMITED, "", 0).anyMatch(limited -> order < limited)
        || receivers.contains(call.thread)
        || pass.timer.millis() - deliveredAt < HANDOVER_MS;
  }

  private RuntimeException failure(String id, boolean isFinal) {
    String other = marks.objects(Mark.EXPIRED, id).findFirst().orElse("");
    return pass.host.newFailure(
        "%s finished before %s, but was repeated too late to be received first, so the handler could take both paths; move slow work into steps, and give each branch its own thread"
            .formatted(pass.history().nameOf(id), pass.history().nameOf(other)),
        isFinal);
  }
}
