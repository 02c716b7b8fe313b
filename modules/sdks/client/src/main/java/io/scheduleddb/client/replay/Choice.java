package io.scheduleddb.client.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One call of {@code waitForAny}. Its deadline is a sleep, and the events that lose stay open for
 * later calls. The winner is the one to which the server has given the lowest order, so it depends
 * on no worker. The methods need the lock of the pass.
 */
final class Choice implements PendingWait {
  static final String DEADLINE = " (deadline)";
  static final String DECISION = " (decision)";

  /** Ends the name of a call that replaces a {@code waitForEvent}. */
  static final String WAIT = " (wait)";

  /** The decision for the deadline. */
  static final Map<String, ?> TIMEOUT = Collections.singletonMap("event", null);

  final StepId deadline;
  private final PassState pass;
  private final OpenEvents open;
  private final List<String> events;

  /** The field {@code delay} or {@code until} of the deadline. */
  private final Map<String, Object> end;

  private @Nullable Map<String, ?> decision;

  Choice(PassState pass, OpenEvents open, StepId id, List<String> events, Map<String, Object> end) {
    this.pass = pass;
    this.open = open;
    this.events = events;
    this.deadline = id.withSuffix(DEADLINE);
    this.end = end;
  }

  /** Consumes the winner, and returns false if there is none yet. */
  boolean decide() {
    // A late event can precede the deadline's order, as it does if no worker had begun this call.
    long until = until().map(Instant::toEpochMilli).orElse(Long.MAX_VALUE);
    Stream<StepId> arrived =
        events.stream()
            .flatMap(open::available)
            .map(pass.stored::get)
            .filter(Objects::nonNull)
            .filter(each -> each.is("event") && each.millis("ended_at", 0) <= until)
            .map(StepEntry::id);
    Optional<StepId> winner =
        Stream.concat(arrived, Stream.of(deadline))
            .filter(id -> pass.stored.order(id) <= pass.stored.cursor())
            .min(Comparator.comparingLong(pass.stored::order));
    winner.ifPresent(id -> decision = id.equals(deadline) ? TIMEOUT : open.consume(id));
    return winner.isPresent();
  }

  /** Returns the value of the step that stores the decision. */
  Map<String, ?> decision() {
    return Objects.requireNonNull(decision);
  }

  /** Returns the time of the deadline, unless it is a duration that hasn't been stored. */
  private Optional<Instant> until() {
    return Optional.ofNullable(pass.stored.get(deadline))
        .<Object>map(each -> each.json().get("until"))
        .or(() -> Optional.ofNullable(end.get("until")))
        .map(time -> Instant.parse(time.toString()));
  }

  @Override
  public List<Map<String, Object>> waits() {
    Duration left =
        until()
            .map(open::timeUntil)
            .orElseGet(() -> Duration.parse(String.valueOf(end.get("delay"))));
    List<Map<String, Object>> waits = new ArrayList<>(List.of(deadline.fields("name")));
    waits.getFirst().putAll(end);
    pass.marks.open(deadline);
    events.stream().flatMap(open::available).forEach(id -> waits.add(open.waitFor(id, left)));
    return waits;
  }
}
