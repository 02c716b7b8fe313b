package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs the calls that wait, for a branch that has entered the {@link CallGate}. */
final class Waits {
  private static final int MAX_EVENTS = 100;

  private final PassState pass;
  private final StepNames names;
  private final CallGate gate;
  private final PassDriver driver;
  private final PassReports reports;
  private final FinalFailures failures;
  private final OpenEvents events;

  Waits(
      PassState pass,
      StepNames names,
      CallGate gate,
      PassDriver driver,
      PassReports reports,
      FinalFailures failures,
      OpenEvents events) {
    this.pass = pass;
    this.names = names;
    this.gate = gate;
    this.driver = driver;
    this.reports = reports;
    this.failures = failures;
    this.events = events;
  }

  /** Returns the entry of a sleep, a group or an event once it is over. */
  StepEntry await(
      Branch branch,
      String name,
      String kind,
      HandlerPass.Work<PendingWait, InterruptedException> begin) {
    return claimed(branch, name, kind, id -> block(branch, id, kind.equals("children"), begin));
  }

  void backOff(Branch branch, StepId id, Duration delay) {
    synchronized (pass) {
      names.admit(id, "sleep");
    }
    Map<String, Object> fields = id.fields("name");
    fields.put("delay", delay.toString());
    block(branch, id, false, _ -> new PendingWait.Stored(fields));
  }

  void snooze(Branch branch, Duration delay) {
    driver.block(branch, new Branch.Waiting(new StepId("", 1), new PendingWait.Snooze(delay)));
  }

  private StepEntry claimed(Branch branch, String name, String kind, Consumer<StepId> finish) {
    StepId id = gate.claim(branch, name, kind);
    try {
      finish.accept(id);
      names.succeed(branch, id);
    } finally {
      names.release(id);
    }
    return pass.entryOf(id);
  }

  private void block(
      Branch branch,
      StepId id,
      boolean isGroup,
      HandlerPass.Work<PendingWait, InterruptedException> begin) {
    if (pass.isDone(id)) {
      return;
    }
    if (pass.locked(() -> isGroup ? !pass.stored.isSealed(id) : pass.stored.get(id) == null)) {
      gate.start(branch, id, isGroup);
    }
    try {
      driver.block(branch, new Branch.Waiting(id, begin.run(id)));
    } catch (InterruptedException e) {
      pass.fail(e);
      throw pass.unwind(branch);
    }
  }

  /**
   * Returns the entry of the event that has won, or empty after the deadline.
   *
   * @param end the field {@code delay} or {@code until} of the deadline
   */
  Optional<StepEntry> awaitAny(
      Branch branch, String name, List<String> listed, Map<String, Object> end) {
    check(name, listed);
    StepEntry decision =
        claimed(
            branch,
            name + Choice.DECISION,
            "step",
            id ->
                choose(
                    branch, id, new Choice(pass, events, new StepId(name, id.use()), listed, end)));
    StepEntry winner =
        pass.<@Nullable StepEntry>locked(
            () -> events.winnerOf(decision).map(pass.stored::get).orElse(null));
    if (winner == null && !decision.details().equals(Choice.TIMEOUT)) {
      throw pass.reject(
          "the name %s was stored by a step, but is now used for waitForAny; choose another name",
          decision.id());
    }
    return Optional.ofNullable(winner);
  }

  private void choose(Branch branch, StepId id, Choice choice) {
    if (pass.isDone(id)) {
      return;
    }
    if (pass.locked(() -> pass.stored.get(choice.deadline) == null)) {
      gate.start(branch, id, false);
    }
    driver.block(branch, new Branch.Waiting(id, choice));
    failures.storeSeenBy(branch);
    if (!reports.storeDecision(new NewStep(id, pass.locked(choice::decision)))) {
      throw pass.unwind(branch);
    }
  }

  private void check(String name, List<String> listed) {
    names.checkLength("the name of the waitForAny", name, Choice.DEADLINE);
    if (listed.isEmpty() || listed.size() > MAX_EVENTS) {
      throw pass.reject(
          "waitForAny(\"%s\") has %d events; expected 1 to %d", name, listed.size(), MAX_EVENTS);
    }
    listed.forEach(each -> names.checkLength("the event name", each, ""));
    if (Set.copyOf(listed).size() < listed.size()
        || listed.contains(name + Choice.DECISION)
        || listed.contains(name + Choice.DEADLINE)) {
      throw pass.reject(
          "waitForAny(\"%s\") has the events %s; expected distinct names", name, listed);
    }
  }

  /**
   * Returns the entry of one event, or of its timeout. Once {@code waitForAny} has kept the event
   * open, the wait gets its deadline from another such call.
   */
  StepEntry awaitEvent(Branch branch, String event, Duration timeout) {
    if (pass.locked(() -> pass.marks.isOpen(names.next(event)))) {
      return awaitAny(
              branch, event + Choice.WAIT, List.of(event), Map.of("delay", timeout.toString()))
          .orElse(new StepEntry(Map.of("name", event, "timed_out", true)));
    }
    return await(
        branch,
        event,
        "event",
        id -> {
          Map<String, Object> fields = id.fields("event");
          fields.put("timeout", timeout.toString());
          return new PendingWait.Stored(fields);
        });
  }
}
