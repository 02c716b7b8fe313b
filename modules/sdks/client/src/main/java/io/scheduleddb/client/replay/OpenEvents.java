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
 * The events that {@code waitForAny} keeps open for as long as the execution may wait, so that a
 * sender is never refused between two calls. The methods need the lock of the pass.
 *
 * <p>Each use of an event belongs to the kind of call that has come first, and a mark tells later
 * passes which that was. {@code waitForAny} can share the wait of a {@code waitForEvent}, and opens
 * the next use after its timeout. The reverse would leave {@code waitForEvent} without a deadline.
 */
final class OpenEvents {
  private static final Duration LONGEST_WAIT = Duration.ofDays(366);
  private static final Duration LIFETIME = LONGEST_WAIT.minusDays(1);

  private final PassState pass;
  private final Map<String, ?> lease;

  /** The uses for which a {@code waitForEvent} is in progress. */
  final Set<StepId> claimed = new HashSet<>();

  OpenEvents(PassState pass, Map<String, ?> lease) {
    this.pass = pass;
    this.lease = lease;
  }

  /** Returns the first use that hasn't timed out. */
  StepId currentUse(String event) {
    StepId id = new StepId(event, 1);
    while (Stream.ofNullable(pass.stored.get(id)).anyMatch(each -> each.has("timed_out"))) {
      id = id.plus(1);
    }
    return id;
  }

  /** Marks a wait as part of a {@code waitForAny}, unless another call has begun it. */
  void keep(StepId wait) {
    StepEntry entry = pass.stored.get(wait);
    if (!claimed.contains(wait)
        && !pass.made.containsKey(wait)
        && (entry == null || !entry.isWait())) {
      pass.marks.add(Mark.OPEN, wait.markId());
    }
  }

  boolean isKept(StepId wait) {
    return pass.marks.has(Mark.OPEN, "") && pass.marks.has(Mark.OPEN, wait.markId());
  }

  /**
   * Returns the wait for an event, unless a {@code waitForEvent} sends it with its own timeout.
   *
   * @param untilDeadline its least duration, which matters in the execution's last day
   */
  Optional<Map<String, Object>> waitFor(String event, Duration untilDeadline) {
    StepId id = currentUse(event);
    if (claimed.contains(id)) {
      return Optional.empty();
    }
    keep(id);
    // The server adds the timeout to its own time, which can be as late as the end of the lease.
    Duration left = timeUntil(time("scheduled_at").plus(LIFETIME)).minus(span("work_timeout"));
    Duration timeout = Collections.max(List.of(left, untilDeadline, Duration.ofSeconds(1)));
    Map<String, Object> fields = id.fields("event");
    fields.put("timeout", Collections.min(List.of(timeout, LONGEST_WAIT)).toString());
    return Optional.of(fields);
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
