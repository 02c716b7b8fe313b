package io.scheduleddb.client.replay;

import io.scheduleddb.client.replay.StepCall.Phase;
import io.scheduleddb.client.replay.WorkerNotes.Note;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends the steps, waits and marks of a pass, and records the responses. */
final class PassReports {
  /** Concurrent reports wait for one with more marks than this, instead of repeating them. */
  private static final int MAX_REPEATED_MARKS = 16;

  private final PassState pass;
  private final CaughtFailures caught;
  private final Set<StepCall> announced = new HashSet<>();

  /** Keeps a step from starting while another thread stores a failure that precedes it. */
  private CompletableFuture<Boolean> failuresStored = CompletableFuture.completedFuture(true);

  private boolean isSendingMarks;
  private long checkAt = Long.MAX_VALUE;
  private boolean isExpiryUnsent;

  PassReports(PassState pass, CaughtFailures caught) {
    this.pass = pass;
    this.caught = caught;
  }

  void store(@Nullable Note note) throws InterruptedException {
    if (note == null) {
      return;
    }
    Map<String, Object> report = note.id().fields("name");
    report.put("action", "step");
    if (note.value() != null) {
      report.put("result", note.value());
    }
    if (note.kind().equals("failure")) {
      report.put("failure", true);
    }
    send("the step " + note.id(), report, note);
  }

  /** Stores the failures that the supplier takes, after those that other threads have taken. */
  void storeFailures(Supplier<List<Note>> taker) throws InterruptedException {
    CompletableFuture<Boolean> own = new CompletableFuture<>();
    CompletableFuture<Boolean> earlier;
    List<Note> notes;
    synchronized (pass) {
      notes = taker.get();
      earlier = failuresStored;
      failuresStored = notes.isEmpty() ? earlier : own;
    }
    try {
      pass.timer.await(earlier::isDone);
      for (Note note : notes) {
        store(note);
      }
    } finally {
      own.complete(true);
    }
  }

  void flushMarks() throws InterruptedException {
    if (!pass.locked(pass.marks::unsent).isEmpty()) {
      sendWaits(List.of());
    }
  }

  void sendExpiry() {
    isExpiryUnsent = true;
  }

  boolean isExpiryUnsent() {
    return isExpiryUnsent;
  }

  /** Returns the request that begins new waits and asks for those that have ended, if it is due. */
  @Nullable Runnable dueCheck() {
    List<StepCall> waiting = pass.calls(Phase.WAITING);
    List<Map<String, Object>> begun =
        Suspension.of(waiting.stream().filter(announced::add).toList()).waits();
    boolean isDue = !waiting.isEmpty() && pass.timer.millis() >= checkAt;
    return isDue || isExpiryUnsent || !begun.isEmpty() ? () -> check(begun) : null;
  }

  private void check(List<Map<String, Object>> begun) {
    try {
      storeFailures(() -> begun.isEmpty() ? List.of() : caught.takeBefore(null));
      long delay = StepEntry.number(sendWaits(begun), "check_after_ms", -1);
      synchronized (pass) {
        checkAt = delay < 0 ? Long.MAX_VALUE : pass.timer.millis() + delay;
        isExpiryUnsent = false;
      }
    } catch (InterruptedException | RuntimeException e) {
      pass.fail(e);
    }
  }

  private Map<String, ?> sendWaits(List<Map<String, Object>> waits) throws InterruptedException {
    return send(
        "the check of the waits", new HashMap<>(Map.of("action", "wait", "waits", waits)), null);
  }

  private Map<String, ?> send(String subject, Map<String, Object> report, @Nullable Note note)
      throws InterruptedException {
    List<String> marks = new ArrayList<>();
    pass.timer.await(() -> pass.locked(() -> takeMarks(marks)));
    if (!marks.isEmpty()) {
      report.put("marks", marks);
    }
    report.put("after", pass.locked(pass.stored::cursor));
    Map<String, ?> response;
    try {
      response = pass.host.send(subject, report);
      synchronized (pass) {
        pass.marks.acknowledge(marks);
      }
    } catch (InterruptedException | RuntimeException e) {
      pass.fail(e);
      throw e;
    } finally {
      synchronized (pass) {
        isSendingMarks &= marks.size() <= MAX_REPEATED_MARKS;
      }
    }
    List<StepEntry> ended = new ArrayList<>(StepEntry.listedIn(response));
    if (note != null) {
      Map<String, @Nullable Object> own = new HashMap<>(response);
      own.putAll(Map.of("name", note.id().name(), "use", note.id().use(), "kind", note.kind()));
      ended.add(new StepEntry(own));
    }
    synchronized (pass) {
      ended.forEach(pass.stored::add);
      if (response.get("budget_reset") instanceof Boolean isReset && isReset) {
        pass.host.budgetWasReset();
      }
    }
    return response;
  }

  private boolean takeMarks(List<String> marks) {
    if (isSendingMarks) {
      return false;
    }
    marks.addAll(pass.marks.unsent());
    isSendingMarks = marks.size() > MAX_REPEATED_MARKS;
    return true;
  }
}
