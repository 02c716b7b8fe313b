package io.scheduleddb.client.replay;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Runs the waits for events: {@code waitForAny}, and {@code waitForEvent}, which may need it. */
public final class Choices {
  private static final int MAX_EVENTS = 100;

  private final HandlerPass calls;
  private final PassState pass;
  private final StepNames names;

  Choices(HandlerPass calls, PassState pass, StepNames names) {
    this.calls = calls;
    this.pass = pass;
    this.names = names;
  }

  /**
   * Returns the entry of the event that has won, or empty after the deadline.
   *
   * @param end the field {@code delay} or {@code until} of the deadline
   */
  public Optional<Map<?, ?>> awaitAny(String name, List<String> events, Map<String, Object> end)
      throws InterruptedException {
    check(name, events);
    return calls.await(
        "waitForAny",
        name + Choice.DECISION,
        StepCall.CHOICE,
        id -> pass.locked(() -> new Choice(pass, new StepId(name, id.use()), events, end)),
        entry -> pass.locked(() -> winner(new StepEntry(entry))));
  }

  private void check(String name, List<String> events) {
    names.checkLength("the name of the waitForAny", name, Choice.DEADLINE);
    if (events.isEmpty() || events.size() > MAX_EVENTS) {
      throw pass.reject(
          "waitForAny(\"%s\") has %d events; expected 1 to %d", name, events.size(), MAX_EVENTS);
    }
    events.forEach(each -> names.checkLength("the event name", each));
    if (Set.copyOf(events).size() < events.size()
        || events.contains(name + Choice.DECISION)
        || events.contains(name + Choice.DEADLINE)) {
      throw pass.reject(
          "waitForAny(\"%s\") has the events %s; expected distinct names", name, events);
    }
  }

  private Optional<Map<?, ?>> winner(StepEntry decision) {
    Object event = decision.details().get("event");
    StepEntry entry =
        event instanceof String name ? pass.stored.get(pass.openEvents.currentUse(name)) : null;
    if (entry == null && (event != null || !decision.details().containsKey("event"))) {
      throw pass.reject(
          "the name %s was stored by a step, but is now used for waitForAny; choose another name",
          decision.id());
    }
    return Optional.ofNullable(entry).map(StepEntry::json);
  }

  /**
   * Returns the converted entry of one event, or of its timeout. If {@code waitForAny} keeps the
   * event open, the wait gets its deadline from another such call.
   */
  public <R> R awaitEvent(String event, Duration timeout, Function<Map<?, ?>, R> read)
      throws InterruptedException {
    StepId use;
    boolean isKept;
    synchronized (pass) {
      use = names.next(event);
      isKept = pass.openEvents.isKept(use);
      if (!isKept) {
        pass.openEvents.claimed.add(use);
      }
    }
    if (isKept) {
      Map<String, Object> end = Map.of("delay", timeout.toString());
      return read.apply(
          awaitAny(event + " (wait)", List.of(event), end)
              .orElse(Map.of("name", event, "timed_out", true)));
    }
    try {
      return calls.await(
          "waitForEvent",
          event,
          "event",
          id -> {
            Map<String, Object> fields = id.fields("event");
            fields.put("timeout", timeout.toString());
            return new PendingWait.Stored(fields);
          },
          read);
    } finally {
      pass.locked(() -> pass.openEvents.claimed.remove(use));
    }
  }
}
