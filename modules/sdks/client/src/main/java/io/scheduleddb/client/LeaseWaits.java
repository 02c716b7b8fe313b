package io.scheduleddb.client;

import io.scheduleddb.client.PendingWaits.Snooze;
import io.scheduleddb.client.PendingWaits.Stored;
import io.scheduleddb.client.PendingWaits.Suspension;
import io.scheduleddb.client.PendingWaits.Wait;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs the sleeps, snoozes, groups and events of one lease. */
final class LeaseWaits {
  private static final int MAX_CHILDREN = 100_000;
  private static final long MIN_SNOOZE_MS = 30_000;
  private static final Duration SHORTEST_TIMEOUT = Duration.ofSeconds(1);

  /** Longer than the server allows, but short enough not to overflow. */
  private static final Duration LONGEST_SENT = Duration.ofDays(36_500);

  /** Each pass sends the group again, so a large one snoozes longer in a full namespace. */
  private static final long SNOOZE_MS_PER_CHILD = 10;

  private final JsonObject lease;
  private final LeaseState state;
  private final StepOrigin origin;
  private final HandlerPass pass;
  private final PassGate gate;
  private final StepRequests requests;

  LeaseWaits(
      JsonObject lease,
      LeaseState state,
      StepOrigin origin,
      HandlerPass pass,
      PassGate gate,
      StepRequests requests) {
    this.lease = lease;
    this.state = state;
    this.origin = origin;
    this.pass = pass;
    this.gate = gate;
    this.requests = requests;
  }

  void sleep(String name, Duration duration) {
    sleep(name, "delay", rounded(duration, Duration.ZERO));
  }

  void sleepUntil(String name, Instant time) {
    sleep(name, "until", time);
  }

  private void sleep(String name, String field, Object end) {
    await(
        "sleep", name, Step.Kind.SLEEP, call -> stored("name", call.id, field, end), step -> step);
  }

  void snooze(Duration delay) {
    requireOutsideStep("snooze()");
    Wait snooze = new Snooze(rounded(delay, Suspension.SHORTEST_SNOOZE));
    StepCall call = pass.enterSnooze();
    try {
      gate.awaitEnd(call, snooze, this::check);
    } finally {
      pass.leave(call);
    }
  }

  <T> EventResult<T> event(String name, Type type, Duration timeout) {
    Duration limit = rounded(timeout, SHORTEST_TIMEOUT);
    return await(
        "waitForEvent",
        name,
        Step.Kind.EVENT,
        call -> stored("event", call.id, "timeout", limit),
        step -> EventResult.of(step, type, origin.namespaced().codec()));
  }

  ChildGroup children(String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    Duration limit = timeout == null ? null : rounded(timeout, SHORTEST_TIMEOUT);
    return await(
        "children", name, Step.Kind.CHILDREN, call -> create(call, jobs, limit), this::group);
  }

  <P extends @Nullable Object, R extends @Nullable Object> R call(
      String name, Task<P, R> task, P payload) {
    Map<String, NewJob> jobs = Map.of(name, task.job(payload));
    return await(
        "call",
        name,
        Step.Kind.CHILDREN,
        call -> create(call, jobs, null),
        step -> {
          ChildGroup.Child child = group(step).results().findFirst().orElseThrow();
          if (child.outcome().orElse(null) == Outcome.COMPLETED) {
            return child.resultOf(task);
          }
          JobOutcomeException failure = new JobOutcomeException(StepId.of(step), child);
          pass.markPermanent(failure);
          throw failure;
        });
  }

  private ChildGroup group(Step step) {
    StepId id = StepId.of(step);
    return new ChildGroup(
        step,
        () -> Page.stream(cursor -> HandlerThreads.unwatched(() -> requests.children(id, cursor))));
  }

  /**
   * Returns the result of a wait once it is over.
   *
   * @param begin prepares a wait that isn't over
   * @param read runs before the call's turn, so that the time it takes can't decide a race
   */
  private <R extends @Nullable Object> R await(
      String method,
      String name,
      Step.Kind kind,
      Function<StepCall, Wait> begin,
      Function<Step, R> read) {
    requireOutsideStep(method + "(\"" + name + "\")");
    StepCall call = pass.enter(name, kind);
    try {
      Step step = pass.claim(call);
      if (step == null) {
        gate.requireNotCancelled(call);
        if (lease.bool("hold_key_unset").orElse(false)) {
          origin.notes().waitsWithKey(lease.string("handler").orElse(""));
        }
        step = gate.awaitEnd(call, begin.apply(call), this::check);
      }
      try {
        return read.apply(step);
      } finally {
        gate.awaitTurn(call);
        gate.requireNotCancelled(call);
        pass.finished(call);
      }
    } finally {
      pass.leave(call);
    }
  }

  private void requireOutsideStep(String call) {
    if (pass.isWorking()) {
      throw pass.fail(HandlerPass.insideStep(call));
    }
  }

  private static Wait stored(String nameField, StepId id, String field, @Nullable Object value) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put(nameField, id.name());
    if (id.use() > 1) {
      fields.put("use", id.use());
    }
    if (value != null) {
      fields.put(field, value.toString());
    }
    return new Stored(fields);
  }

  /** Begins waits without ending the lease, and records those that are over. */
  private JsonObject check(List<Map<String, Object>> begun) {
    try {
      JsonObject response =
          requests.store(
              begun.isEmpty() ? "the check of the waits" : LeaseReport.describeWaits(begun),
              LeaseReport.waitFor(state.token()).with("waits", begun).with("after", pass.cursor()));
      pass.learn(response.objects("steps").stream().map(Step::new).toList());
      return response;
    } catch (RuntimeException e) {
      throw pass.fail(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private Wait create(StepCall call, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    try {
      if (call.stored == null || !call.stored.json().bool("sealed").orElse(false)) {
        gate.awaitStart(call);
        if (!requests.addChildren(call.id, definitions(call.id, jobs))) {
          // The children that exist may need this worker's slot.
          return new Snooze(
              Duration.ofMillis(Math.max(MIN_SNOOZE_MS, jobs.size() * SNOOZE_MS_PER_CHILD)));
        }
      }
      return stored("children", call.id, "timeout", timeout);
    } catch (JobFailedException e) {
      throw pass.fail(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
  }

  private RuntimeException interrupted(InterruptedException cause) {
    Thread.currentThread().interrupt();
    RuntimeException error = NoAnswerException.interrupted(cause);
    // Without a stop, the interrupt has cancelled a branch that lost a race.
    return state.stopReason() == null && pass.hasBranches() ? error : pass.fail(error);
  }

  /** Converts all children before the first is created. */
  private List<Map<String, @Nullable Object>> definitions(StepId group, Map<String, NewJob> jobs) {
    if (jobs.size() > MAX_CHILDREN) {
      throw pass.reject(
          "the group %s has %d children; the limit is %d"
              .formatted(group, jobs.size(), MAX_CHILDREN));
    }
    List<Map<String, @Nullable Object>> definitions = new ArrayList<>();
    // The order of creation is that of the results, so it must not depend on hash codes.
    boolean isOrdered = jobs.keySet().spliterator().hasCharacteristics(Spliterator.ORDERED);
    Map<String, NewJob> ordered = isOrdered ? jobs : new TreeMap<>(jobs);
    ordered.forEach((key, job) -> {
      StepNames.checkLength("the child key", key);
      Map<String, @Nullable Object> fields =
          new LinkedHashMap<>(job.fields(origin.namespaced().codec()));
      fields.put("key", key);
      Task.removeDerivedKey(fields);
      if (fields.containsKey("handler")) {
        origin.limits().of(String.valueOf(fields.get("handler"))).addDefaults(fields);
        fields.putIfAbsent("queue", origin.queue());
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
