package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Sends the steps, waits and marks of a pass, and records the responses. A request that fails for
 * good fails the pass, and the methods that store a step then return false.
 */
final class PassReports {
  private final PassState pass;

  PassReports(PassState pass) {
    this.pass = pass;
  }

  boolean store(NewStep step) {
    return store(step, List.of());
  }

  /** Stores a step that is never history, because later passes skip the work that calls it. */
  boolean storeNested(NewStep step) {
    return store(
        step,
        pass.locked(() -> {
          pass.marks.setSkipped(step.id(), true);
          return pass.marks.unsent();
        }));
  }

  boolean storeDecision(NewStep step) {
    return store(step, marks(true));
  }

  private boolean store(NewStep step, List<String> marks) {
    Map<String, Object> report = step.id().fields("name");
    report.put("action", "step");
    if (step.value() != null) {
      report.put("result", step.value());
    }
    if (step.isFailure()) {
      report.put("failure", true);
    }
    Map<String, ?> response = send("the step " + step.id(), report, marks);
    if (response == null) {
      return false;
    }
    Map<String, @Nullable Object> entry = new HashMap<>(response);
    entry.putAll(step.id().fields("name"));
    entry.put("kind", step.isFailure() ? "failure" : "step");
    synchronized (pass) {
      pass.stored.add(new StepEntry(entry));
    }
    return true;
  }

  /** Begins waits, learns which have ended, and returns when to ask again, or -1 for never. */
  long beginWaits(List<Map<String, Object>> waits) {
    Map<String, Object> report = new HashMap<>(Map.of("action", "wait", "waits", waits));
    Map<String, ?> response = send("the check of the waits", report, marks(hasRealWait(waits)));
    return response == null ? -1 : StepEntry.number(response, "check_after_ms", -1);
  }

  /** Returns the report that ends the lease. */
  Map<String, Object> suspension(Ending.Suspend suspend) {
    boolean isReal = hasRealWait(suspend.waits());
    synchronized (pass) {
      if (isReal && pass.hadConcurrency) {
        // The steps of other branches can have been stored after the wait began.
        pass.marks.addHistory(pass.stored.cursor());
      }
    }
    List<String> marks = marks(isReal);
    Map<String, Object> report = new HashMap<>(Map.of("action", "suspend"));
    if (!suspend.isOnlySnooze() || !marks.isEmpty()) {
      report.put("waits", suspend.waits());
    }
    if (suspend.delay() != null) {
      report.put("delay", suspend.delay().toString());
    }
    if (!marks.isEmpty()) {
      report.put("marks", marks);
    }
    return report;
  }

  private static boolean hasRealWait(List<Map<String, Object>> waits) {
    return waits.stream()
        .anyMatch(each -> !StepId.ofWait(each).name().endsWith(FailureRecords.BACKOFF));
  }

  private List<String> marks(boolean makesHistory) {
    synchronized (pass) {
      if (makesHistory) {
        pass.history.skipUnreached();
      }
      return pass.marks.unsent();
    }
  }

  private @Nullable Map<String, ?> send(
      String subject, Map<String, Object> report, List<String> marks) {
    if (!marks.isEmpty()) {
      report.put("marks", marks);
    }
    report.put("after", pass.locked(pass.stored::cursor));
    Map<String, ?> response;
    try {
      response = pass.host.send(subject, report);
    } catch (InterruptedException | RuntimeException e) {
      pass.fail(e);
      return null;
    }
    synchronized (pass) {
      pass.marks.acknowledge(marks);
      StepEntry.listedIn(response).forEach(pass.stored::add);
      if (response.get("budget_reset") instanceof Boolean isReset && isReset) {
        pass.host.budgetWasReset();
      }
    }
    return response;
  }
}
