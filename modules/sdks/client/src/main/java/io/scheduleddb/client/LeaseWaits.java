package io.scheduleddb.client;

import io.scheduleddb.client.replay.HandlerPass;
import io.scheduleddb.client.replay.PendingWait;
import io.scheduleddb.client.replay.StepId;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Spliterator;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Runs the sleeps, snoozes, groups and events of one lease. */
final class LeaseWaits {
  private static final int MAX_CHILDREN = 100_000;
  private static final long MIN_SNOOZE_MS = 30_000;
  private static final Duration SHORTEST_WAIT = Duration.ofSeconds(1);

  /** Longer than the server allows, but short enough not to overflow. */
  private static final Duration LONGEST_SENT = Duration.ofDays(36_500);

  /** Each pass sends the group again, so a large one snoozes longer in a full namespace. */
  private static final long SNOOZE_MS_PER_CHILD = 10;

  private final StepOrigin origin;
  private final StepRequests requests;
  private final HandlerPass pass;

  LeaseWaits(StepOrigin origin, StepRequests requests, HandlerPass pass) {
    this.origin = origin;
    this.requests = requests;
    this.pass = pass;
  }

  void sleep(String name, Duration duration) {
    sleep(name, "delay", rounded(duration, Duration.ZERO));
  }

  void sleepUntil(String name, Instant time) {
    sleep(name, "until", time);
  }

  private void sleep(String name, String field, Object end) {
    pass.await("sleep", name, "sleep", id -> stored("name", id, field, end));
  }

  void snooze(Duration delay) {
    pass.snooze(rounded(delay, SHORTEST_WAIT));
  }

  <T> EventResult<T> event(String name, Type type, Duration timeout) {
    Step event = step(pass.awaitEvent(name, rounded(timeout, SHORTEST_WAIT)));
    return EventResult.of(event, type, origin.namespaced().codec());
  }

  AnyEvent anyEvent(String name, List<String> events, Duration timeout) {
    return anyEvent(name, events, Map.of("delay", rounded(timeout, SHORTEST_WAIT).toString()));
  }

  AnyEvent anyEvent(String name, List<String> events, Instant deadline) {
    return anyEvent(name, events, Map.of("until", deadline.toString()));
  }

  private AnyEvent anyEvent(String name, List<String> events, Map<String, Object> end) {
    Step winner = pass.awaitAny(name, List.copyOf(events), end).map(LeaseWaits::step).orElse(null);
    return new AnyEvent(name, events, winner, origin.namespaced().codec());
  }

  ChildGroup children(String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    Duration limit = timeout == null ? null : rounded(timeout, SHORTEST_WAIT);
    return group(step(pass.await("children", name, "children", id -> create(id, jobs, limit))));
  }

  <P extends @Nullable Object, R extends @Nullable Object> R call(
      String name, Task<P, R> task, P payload) {
    Map<String, NewJob> jobs = Map.of(name, task.job(payload));
    Step step = step(pass.await("call", name, "children", id -> create(id, jobs, null)));
    ChildGroup.Child child = group(step).results().findFirst().orElseThrow();
    if (child.outcome().orElse(null) != Outcome.COMPLETED) {
      throw new JobOutcomeException(new StepId(step.name(), step.use()), child);
    }
    return child.resultOf(task);
  }

  private ChildGroup group(Step step) {
    StepId id = new StepId(step.name(), step.use());
    return new ChildGroup(step, () -> Page.stream(cursor -> requests.children(id, cursor)));
  }

  private static Step step(Map<?, ?> entry) {
    return new Step(JsonObject.of(entry));
  }

  private PendingWait stored(String nameField, StepId id, String field, @Nullable Object value) {
    Map<String, Object> fields = id.fields(nameField);
    if (value != null) {
      fields.put(field, value.toString());
    }
    return new PendingWait.Stored(fields);
  }

  private PendingWait create(StepId id, Map<String, NewJob> jobs, @Nullable Duration timeout)
      throws InterruptedException {
    try {
      if (!pass.isSealed(id) && !requests.addChildren(id, definitions(id, jobs))) {
        // The children that exist may need this worker's slot.
        return new PendingWait.Snooze(
            Duration.ofMillis(Math.max(MIN_SNOOZE_MS, jobs.size() * SNOOZE_MS_PER_CHILD)));
      }
      return stored("children", id, "timeout", timeout);
    } catch (JobFailedException e) {
      throw pass.fail(e);
    }
  }

  /** Converts all children before the first is created. */
  private List<Map<String, @Nullable Object>> definitions(StepId group, Map<String, NewJob> jobs) {
    if (jobs.size() > MAX_CHILDREN) {
      throw JobFailedException.permanent(
          "the group %s has %d children; the limit is %d"
              .formatted(group, jobs.size(), MAX_CHILDREN));
    }
    List<Map<String, @Nullable Object>> definitions = new ArrayList<>();
    // The order of creation is that of the results, so it must not depend on hash codes.
    boolean isOrdered = jobs.keySet().spliterator().hasCharacteristics(Spliterator.ORDERED);
    Map<String, NewJob> ordered = isOrdered ? jobs : new TreeMap<>(jobs);
    ordered.forEach((key, job) -> {
      pass.checkLength("the child key", key);
      Map<String, @Nullable Object> fields =
          new LinkedHashMap<>(job.fields(origin.namespaced().codec()));
      fields.put("key", key);
      if (fields.containsKey("handler")) {
        origin.limits().of(String.valueOf(fields.get("handler"))).addDefaults(fields);
        fields.putIfAbsent("queue", origin.queue());
        Task.completeDerivedKey(fields);
      }
      definitions.add(fields);
    });
    return definitions;
  }

  /** Rounds up to the server's precision and minimum, because durations are often computed. */
  private static Duration rounded(Duration duration, Duration shortest) {
    if (duration.compareTo(shortest) < 0) {
      return shortest;
    }
    return duration.compareTo(LONGEST_SENT) > 0
        ? LONGEST_SENT
        : duration.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS);
  }
}
