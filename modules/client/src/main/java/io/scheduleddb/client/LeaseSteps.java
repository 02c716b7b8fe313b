package io.scheduleddb.client;

import io.scheduleddb.client.json.JsonWriter;
import java.lang.reflect.Type;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the steps and waits of one lease. It is created when the handler first uses one. */
final class LeaseSteps {
  private static final int MAX_VALUE_BYTES = 256 << 10;
  private static final int MAX_CHILDREN = 100_000;

  private final HandlerPass pass;
  private final StepRequests requests;
  private final LeaseState state;
  private final PayloadCodec codec;
  private final StepOrigin origin;

  LeaseSteps(JsonObject lease, LeaseState state, @Nullable StepOrigin origin) {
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
  }

  HandlerPass pass() {
    return pass;
  }

  @Nullable Object step(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    Step stored = pass.enter(name, Step.Kind.STEP);
    try {
      Object json = stored != null ? stored.result() : store(name, run(name, type, work, scope));
      return Payloads.decode(json, type, codec);
    } catch (Exception | Error e) {
      if (!HandlerPass.isSuspension(e)) {
        state.log("The step \"" + name + "\" failed: " + ErrorText.summary(e));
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
      Object value = work.call();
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
    return json;
  }

  private @Nullable Object store(String name, LeaseReport report) throws InterruptedException {
    try {
      return requests.store("the step \"" + name + "\"", report).value("result");
    } catch (JobFailedException e) {
      throw pass.fail(e);
    }
  }

  /** Sleeps. The field is {@code delay} or {@code until}. */
  void sleep(String name, String field, String value) {
    Step stored = pass.enter(name, Step.Kind.SLEEP);
    try {
      if (stored == null || !stored.isDone()) {
        throw pass.suspend(
            LeaseReport.suspend(state.token()).with("name", name).with(field, value));
      }
    } finally {
      pass.leave();
    }
  }

  void snooze(Duration delay) {
    pass.requireActive();
    throw pass.suspend(LeaseReport.suspend(state.token()).with("delay", text(delay)));
  }

  ChildGroup children(String name, Map<String, NewJob> jobs, @Nullable Duration timeout) {
    Step stored = pass.enter(name, Step.Kind.CHILDREN);
    try {
      if (stored != null && stored.isDone()) {
        return new ChildGroup(stored, () -> Page.stream(cursor -> requests.children(name, cursor)));
      }
      if (stored == null || !stored.json().bool("sealed").orElse(false)) {
        requests.addChildren(name, definitions(name, jobs));
      }
      throw pass.suspend(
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
   * Returns the pending suspension, if any. The lease ends with it, so the checkpoint is stored
   * first.
   */
  @Nullable LeaseReport finish() throws InterruptedException {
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
