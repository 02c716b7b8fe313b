package io.scheduleddb.client;

import io.scheduleddb.client.HandlerPass.Wait;
import io.scheduleddb.client.json.JsonWriter;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the steps and waits of one lease. It is created when the handler first uses one. */
final class LeaseSteps {
  private static final int MAX_VALUE_BYTES = 256 << 10;
  private static final int MAX_TOTAL_VALUE_BYTES = 1 << 20;
  private static final int MAX_CHILDREN = 100_000;
  private static final long MIN_SNOOZE_MS = 30_000;

  /** Each pass sends the group again, so a large one snoozes longer in a full namespace. */
  private static final long SNOOZE_MS_PER_CHILD = 10;

  private final HandlerPass pass;
  private final StepRequests requests;
  private final LeaseState state;
  private final PayloadCodec codec;
  private final StepOrigin origin;
  private final Thread handlerThread;

  /** The threads that are in the work of a step, once for each level. */
  private final Queue<Thread> working = new ConcurrentLinkedQueue<>();

  /** The size of each value that is stored, or is about to be. */
  private final Map<String, Integer> valueBytes = new ConcurrentHashMap<>();

  LeaseSteps(
      JsonObject lease, LeaseState state, @Nullable StepOrigin origin, Thread handlerThread) {
    if (origin == null) {
      throw JobFailedException.permanent("a callback can't use steps or waits; use a worker job");
    }
    if (lease.value("steps") == null) {
      throw new JobFailedException(
          "steps and waits need a release later than 1.1 on all nodes of the cluster");
    }
    this.pass = new HandlerPass(lease.objects("steps"));
    this.requests = new StepRequests(origin, state);
    this.state = state;
    this.codec = origin.namespaced().codec();
    this.origin = origin;
    this.handlerThread = handlerThread;
    lease.objects("steps").stream()
        .map(Step::new)
        .filter(step -> step.kind() == Step.Kind.STEP || step.kind() == Step.Kind.FAILURE)
        .forEach(
            step -> valueBytes.put(step.name(), ErrorText.bytes(JsonWriter.write(step.result()))));
    if (lease.bool("at_most_once").orElse(false)) {
      pass.reject(
          "a job with delivery at_most_once can't use steps or waits, because resuming runs its handler again");
    }
  }

  HandlerPass pass() {
    return pass;
  }

  @Nullable Object step(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    Step stored = pass.enter(name, Step.Kind.STEP);
    try {
      if (stored != null && stored.kind() == Step.Kind.FAILURE) {
        throw StoredFailures.recreate(stored);
      }
      Object json = stored != null ? stored.result() : store(name, run(name, type, work, scope));
      return Payloads.decode(json, type, codec);
    } catch (Exception | Error e) {
      if (stored == null && !HandlerPass.isSuspension(e)) {
        valueBytes.remove(name);
        state.log("The step \"" + name + "\" failed: " + ErrorText.summary(e));
        if (state.stopReason() != null) {
          // The step was interrupted, so the handler must not continue as if it had failed.
          pass.fail(e);
        }
      }
      pass.failed(name, e);
      throw e;
    } finally {
      pass.leave();
    }
  }

  private LeaseReport run(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    requests.requireRunning();
    AtomicReference<LeaseReport> report = new AtomicReference<>();
    scope.run(() -> {
      // The scope may have waited for a connection.
      requests.requireRunning();
      Object value = call(work);
      if (Thread.currentThread().isInterrupted()) {
        requests.requireRunning();
      }
      report.set(
          LeaseReport.step(state.token())
              .with("name", name)
              .with("result", encode(name, type, value)));
    });
    return Objects.requireNonNull(
        report.get(), "the step's scope returned although its work didn't finish");
  }

  private @Nullable Object call(Callable<?> work) throws Exception {
    working.add(Thread.currentThread());
    try {
      return work.call();
    } finally {
      working.remove(Thread.currentThread());
    }
  }

  /** Rejects a value that a later pass couldn't read, because each retry would repeat the work. */
  private @Nullable Object encode(String name, Type type, @Nullable Object value) {
    Object json;
    try {
      json = Payloads.encode(value, codec);
      Payloads.decode(json, type, codec);
    } catch (IllegalArgumentException e) {
      throw pass.reject(
          "the value of the step \"" + name + "\" can't be stored: " + e.getMessage());
    }
    int bytes = ErrorText.bytes(JsonWriter.write(json));
    if (bytes > MAX_VALUE_BYTES) {
      throw pass.reject(
          "the value of the step \"%s\" has %d bytes as JSON; the limit is %d"
              .formatted(name, bytes, MAX_VALUE_BYTES));
    }
    valueBytes.put(name, bytes);
    int total = valueBytes.values().stream().mapToInt(Integer::intValue).sum();
    if (total > MAX_TOTAL_VALUE_BYTES) {
      throw pass.reject(
          "the step \"%s\" was rejected: the values of all steps would have %d bytes; the limit is %d"
              .formatted(name, total, MAX_TOTAL_VALUE_BYTES));
    }
    return json;
  }

  private @Nullable Object store(String name, LeaseReport report) throws InterruptedException {
    try {
      return requests.store("the step \"" + name + "\"", report).value("result");
    } catch (RuntimeException e) {
      throw pass.fail(e);
    }
  }

  private void beginWait(Wait wait, @Nullable String name) {
    String call = EnumNames.of(wait) + (name == null ? "()" : "(\"" + name + "\")");
    if (working.contains(Thread.currentThread())) {
      throw pass.reject(
          call + " was called inside a step, whose work would run again; wait between steps");
    }
    pass.beginWait(wait, name, call, Thread.currentThread().equals(handlerThread));
  }

  /** Sleeps. The field is {@code delay} or {@code until}. */
  void sleep(String name, String field, String value) {
    beginWait(Wait.SLEEP, name);
    Step stored = pass.enter(name, Step.Kind.SLEEP);
    try {
      if (stored == null || !stored.isDone()) {
        throw pass.suspend(
            Wait.SLEEP, LeaseReport.suspend(state.token()).with("name", name).with(field, value));
      }
    } finally {
      pass.leave();
    }
  }

  void snooze(Duration delay) {
    beginWait(Wait.SNOOZE, null);
    pass.requireActive();
    throw pass.suspend(Wait.SNOOZE, LeaseReport.suspend(state.token()).with("delay", text(delay)));
  }

  ChildGroup children(String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    beginWait(Wait.CHILDREN, name);
    Step stored = pass.enter(name, Step.Kind.CHILDREN);
    try {
      if (stored != null && stored.isDone()) {
        return new ChildGroup(stored, () -> Page.stream(cursor -> requests.children(name, cursor)));
      }
      boolean isSealed = stored != null && stored.json().bool("sealed").orElse(false);
      if (!isSealed && !requests.addChildren(name, definitions(name, jobs))) {
        // The children that exist may need this worker's slot.
        String delay = Math.max(MIN_SNOOZE_MS, jobs.size() * SNOOZE_MS_PER_CHILD) + "ms";
        throw pass.suspend(Wait.CHILDREN, LeaseReport.suspend(state.token()).with("delay", delay));
      }
      throw pass.suspend(
          Wait.CHILDREN,
          LeaseReport.suspend(state.token())
              .with("children", name)
              .with("timeout", timeout == null ? null : text(timeout)));
    } catch (JobFailedException e) {
      throw pass.fail(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw pass.fail(NoAnswerException.interrupted(e));
    } finally {
      pass.leave();
    }
  }

  /** Converts all children before the first is created. */
  private List<Map<String, @Nullable Object>> definitions(String name, Map<String, NewJob> jobs) {
    if (jobs.size() > MAX_CHILDREN) {
      throw pass.reject(
          "the group \"%s\" has %d children; the limit is %d"
              .formatted(name, jobs.size(), MAX_CHILDREN));
    }
    List<Map<String, @Nullable Object>> definitions = new ArrayList<>();
    jobs.forEach((key, job) -> {
      pass.checkLength("the child key", key);
      Map<String, @Nullable Object> fields = new LinkedHashMap<>(job.fields(codec));
      fields.put("key", key);
      if (fields.containsKey("handler")) {
        origin.limits().of(String.valueOf(fields.get("handler"))).addDefaults(fields);
        fields.putIfAbsent("queue", origin.queue());
      }
      definitions.add(fields);
    });
    return definitions;
  }

  /**
   * Returns the pending suspension, if any. The lease ends with it, so the caught failures and the
   * checkpoint are stored first.
   */
  @Nullable LeaseReport finish() throws InterruptedException {
    for (Map.Entry<String, Throwable> caught : pass.caughtFailures().entrySet()) {
      store(
          caught.getKey(),
          LeaseReport.step(state.token())
              .with("name", caught.getKey())
              .with("failure", true)
              .with("result", StoredFailures.describe(caught.getValue())));
    }
    LeaseReport suspension = pass.suspension();
    if (suspension != null && state.checkpoint() != null) {
      requests.store(
          "the checkpoint",
          LeaseReport.heartbeat(state.token()).with("checkpoint", state.checkpoint()));
    }
    return suspension;
  }

  /**
   * Rounds up to the server's precision, because a duration is often computed from the current
   * time.
   */
  static String text(Duration duration) {
    return duration.plusNanos(999_999).truncatedTo(ChronoUnit.MILLIS).toString();
  }
}
