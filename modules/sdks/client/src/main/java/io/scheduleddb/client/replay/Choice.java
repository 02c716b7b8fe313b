package io.scheduleddb.client.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One call of {@code waitForAny}. Its deadline is a sleep, and its events stay open for later
 * calls. The winner is the one to which the server has given the lowest order, so it depends on no
 * worker. The methods need the lock of the pass.
 */
final class Choice implements PendingWait {
  static final String DEADLINE = " (deadline)";
  static final String DECISION = " (decision)";

  /** An event that wins one call this often is probably expected to be consumed. */
  private static final int SUSPECT_WINS = 3;

  private final PassState pass;
  private final OpenEvents open;
  private final String name;
  private final List<String> events;
  private final StepId deadline;

  /** The field {@code delay} or {@code until} of the deadline. */
  private final Map<String, Object> end;

  Choice(PassState pass, StepId id, List<String> events, Map<String, Object> end) {
    this.pass = pass;
    this.open = pass.openEvents;
    this.name = id.name();
    this.events = events;
    this.deadline = new StepId(id.name() + DEADLINE, id.use());
    this.end = end;
    events.forEach(each -> open.keep(open.currentUse(each)));
  }

  /** Returns the value of the step that stores the decision, or empty while that is open. */
  Optional<Map<String, ?>> decision() {
    // A late event can precede the deadline's order, as it does if no worker had begun this call.
    long until = until().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
    Stream<StepId> arrived =
        events.stream()
            .map(open::currentUse)
            .map(pass.stored::get)
            .filter(Objects::nonNull)
            .filter(each -> each.is("event") && each.millis("ended_at", 0) <= until)
            .map(StepEntry::id);
    return Stream.concat(arrived, Stream.of(deadline))
        .filter(id -> pass.stored.rank(id).order() <= pass.stored.cursor())
        .min(Comparator.comparing(pass.stored::rank))
        .map(id -> Collections.singletonMap("event", id.equals(deadline) ? null : id.name()));
  }

  /** Returns the decision that is about to be stored, and warns once per execution of repeats. */
  Map<String, ?> decide() {
    Map<String, ?> decision = decision().orElseThrow();
    Map<List<String>, Integer> wins = new HashMap<>();
    for (StepId id : pass.stored.named) {
      StepEntry entry = id.name().endsWith(DECISION) ? pass.stored.get(id) : null;
      if (entry != null && entry.details().get("event") instanceof String winner) {
        wins.merge(List.of(id.name(), winner), 1, Integer::sum);
      }
    }
    if (decision.get("event") instanceof String event
        && wins.getOrDefault(List.of(name + DECISION, event), 0) == SUSPECT_WINS - 1
        && Collections.max(wins.values()) < SUSPECT_WINS) {
      String predicate =
          "gets the event \"%s\" from waitForAny(\"%s\") for the third time, because events aren't consumed; remove the event from the list once it has won, or number the names, as in \"%s-2\""
              .formatted(event, name, event);
      pass.host.log("The handler " + predicate);
      pass.host.warn("repeated winner", predicate);
    }
    return decision;
  }

  /** Returns the time of the deadline, unless it is a duration that hasn't been stored. */
  private Optional<Instant> until() {
    return Optional.ofNullable(pass.stored.get(deadline))
        .<Object>map(each -> each.json().get("until"))
        .or(() -> Optional.ofNullable(end.get("until")))
        .map(time -> Instant.parse(time.toString()));
  }

  /** Returns the elements of {@code waits} for a request. */
  List<Map<String, Object>> waits() {
    Duration left =
        until()
            .map(open::timeUntil)
            .orElseGet(() -> Duration.parse(String.valueOf(end.get("delay"))));
    List<Map<String, Object>> waits = new ArrayList<>(List.of(deadline.fields("name")));
    waits.get(0).putAll(end);
    open.keep(deadline);
    events.forEach(each -> open.waitFor(each, left).ifPresent(waits::add));
    return waits;
  }
}
