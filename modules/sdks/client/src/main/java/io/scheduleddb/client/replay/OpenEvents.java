package io.scheduleddb.client.replay;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The events of {@code waitForAny}, which stay open for as long as the execution may wait, so that
 * a sender is never refused between two calls. The methods need the lock of the pass.
 *
 * <p>Each use of an event is consumed once: by a decision, or by a {@code waitForEvent} of its own.
 * A mark records which uses belong to {@code waitForAny}.
 */
final class OpenEvents {
  private static final Duration LONGEST_WAIT = Duration.ofDays(366);
  private static final Duration LIFETIME = LONGEST_WAIT.minusDays(1);

  private final PassState pass;
  private final StepNames names;
  private final Map<String, ?> lease;
  private final Set<StepId> consumed = new HashSet<>();

  OpenEvents(PassState pass, StepNames names, Map<String, ?> lease) {
    this.pass = pass;
    this.names = names;
    this.lease = lease;
    pass.stored.leased.stream()
        .filter(each -> each.id().name().endsWith(Choice.DECISION))
        .forEach(each -> winnerOf(each).ifPresent(consumed::add));
  }

  /** Returns the event that a stored decision has consumed. */
  Optional<StepId> winnerOf(StepEntry decision) {
    Map<?, ?> value = decision.details();
    return value.get("event") instanceof String event
        ? Optional.of(new StepId(event, (int) StepEntry.number(value, "use", firstValue(event))))
        : Optional.empty();
  }

  /** Returns the value of the decision for an event. */
  Map<String, ?> consume(StepId event) {
    consumed.add(event);
    pass.marks.open(event);
    return event.use() == firstValue(event.name())
        ? Map.of("event", event.name())
        : Map.of("event", event.name(), "use", event.use());
  }

  private int firstValue(String event) {
    return firstUse(new StepId(event, 1), Set.of()).use();
  }

  private StepId firstUse(StepId from, Set<StepId> taken) {
    StepId id = from;
    while (taken.contains(id)
        || Stream.ofNullable(pass.stored.get(id)).anyMatch(each -> each.has("timed_out"))) {
      id = id.plus(1);
    }
    return id;
  }

  /** Returns the use that can win. There is none while a {@code waitForEvent} has the name. */
  Stream<StepId> available(String event) {
    StepId first = new StepId(event, 1);
    boolean isEvent = Stream.ofNullable(pass.stored.get(first)).anyMatch(each -> each.is("event"));
    return names.isPending(event)
        ? Stream.empty()
        : Stream.of(firstUse(isEvent ? names.next(event) : first, consumed));
  }

  /**
   * Returns the wait for an event.
   *
   * @param untilDeadline its least duration, which matters in the execution's last day
   */
  Map<String, Object> waitFor(StepId event, Duration untilDeadline) {
    pass.marks.open(event);
    // The server adds the timeout to its own time, which can be as late as the end of the lease.
    Duration left = timeUntil(time("scheduled_at").plus(LIFETIME)).minus(span("work_timeout"));
    Duration timeout = Collections.max(List.of(left, untilDeadline, Duration.ofSeconds(1)));
    Map<String, Object> fields = event.fields("event");
    fields.put("timeout", Collections.min(List.of(timeout, LONGEST_WAIT)).toString());
    return fields;
  }

  /** Measures from the start of the lease on the server's clock, which a test may have advanced. */
  Duration timeUntil(Instant end) {
    Duration length = Collections.min(List.of(span("heartbeat_timeout"), span("work_timeout")));
    return Duration.between(time("expires_at").minus(length), end);
  }

  private Instant time(String field) {
    return Instant.parse(String.valueOf(lease.get(field)));
  }

  private Duration span(String field) {
    return lease.get(field) instanceof String text ? Duration.parse(text) : LONGEST_WAIT;
  }
}
