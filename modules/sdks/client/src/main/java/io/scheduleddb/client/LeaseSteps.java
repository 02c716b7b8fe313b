package io.scheduleddb.client;

import io.scheduleddb.client.http.OpenTelemetrySpans;
import io.scheduleddb.client.json.JsonWriter;
import io.scheduleddb.client.replay.HandlerPass;
import io.scheduleddb.client.replay.HandlerThreads;
import io.scheduleddb.client.replay.Retries;
import io.scheduleddb.client.replay.StepId;
import io.scheduleddb.client.text.ErrorText;
import io.scheduleddb.client.transaction.ThreadContext;
import io.scheduleddb.client.transaction.ThreadContexts;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs the steps of one lease. It is created when the handler first uses a step or a wait. */
final class LeaseSteps {
  private static final int MAX_VALUE_BYTES = 256 << 10;
  private static final int MAX_TOTAL_VALUE_BYTES = 1 << 20;
  private static final String SIZE_ADVICE =
      "Store large data elsewhere and return its ID, return only the fields that you need, or read it outside a step";

  private final HandlerPass pass;

  private final StepRequests requests;
  private final LeaseWaits waits;
  private final LeaseState state;
  private final PayloadCodec codec;

  /** The size of each value that is stored, or is about to be. */
  private final Map<StepId, Integer> valueBytes = new ConcurrentHashMap<>();

  LeaseSteps(
      JsonObject lease, LeaseState state, @Nullable StepOrigin origin, HandlerThreads threads) {
    if (origin == null) {
      throw JobFailedException.permanent("a callback can't use steps or waits; use a worker job");
    }
    this.requests = new StepRequests(origin, state);
    LeaseHost host =
        new LeaseHost(lease.string("handler").orElse(""), state, requests, origin.warnings());
    this.pass = new HandlerPass(lease.asMap(), host, threads, origin.proofs());
    this.waits = new LeaseWaits(origin, requests, pass);
    this.state = state;
    this.codec = origin.namespaced().codec();
    lease.objects("steps").stream()
        .map(Step::new)
        .filter(step -> step.json().asMap().containsKey("result"))
        .forEach(step ->
            valueBytes.put(
                new StepId(step.name(), step.use()),
                ErrorText.bytes(JsonWriter.write(step.result()))));
    if (lease.bool("at_most_once").orElse(false)) {
      reject(
          "a job with delivery at_most_once can't use steps or waits, because resuming runs its handler again");
    }
  }

  HandlerPass pass() {
    return pass;
  }

  LeaseWaits waits() {
    return waits;
  }

  @Nullable Object step(String name, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    Map<?, ?> entry = pass.step(name, id -> run(id, type, work, scope));
    return Payloads.decode(entry.get("result"), type, codec);
  }

  @Nullable Object tryStep(
      String name, Retries retries, Type type, Callable<?> work, StepScope scope) throws Exception {
    Map<?, ?> entry = pass.tryStep(name, retries, id -> run(id, type, work, scope));
    return Payloads.decode(entry.get("result"), type, codec);
  }

  /** Gives each branch the trace and the contexts of the caller's thread. */
  <T extends @Nullable Object> List<T> all(int concurrency, List<? extends Callable<T>> branches)
      throws Exception {
    ThreadContext.Captured contexts = ThreadContexts.capture();
    String span = OpenTelemetrySpans.current();
    List<Callable<T>> bound = new ArrayList<>();
    for (Callable<T> branch : branches) {
      bound.add(() -> OpenTelemetrySpans.callIn(span, () -> callIn(contexts, branch)));
    }
    return pass.all(concurrency, bound);
  }

  private static <T extends @Nullable Object> T callIn(
      ThreadContext.Captured contexts, Callable<T> branch) throws Exception {
    Runnable unbind = contexts.bind();
    try {
      return branch.call();
    } finally {
      unbind.run();
    }
  }

  /** Runs the work, and returns its value as JSON. An invalid value rolls the scope back. */
  private @Nullable Object run(StepId id, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    requests.requireRunning();
    AtomicReference<Optional<Object>> json = new AtomicReference<>();
    try {
      scope.run(() -> {
        // The scope may have waited for a connection.
        requests.requireRunning();
        Object value = work.call();
        if (Thread.currentThread().isInterrupted()) {
          requests.requireRunning();
        }
        Object encoded = encode(id, type, value);
        pass.checkValue(id, encoded);
        json.set(Optional.ofNullable(encoded));
      });
    } catch (Exception | Error e) {
      valueBytes.remove(id);
      throw e;
    }
    return Objects.requireNonNull(
            json.get(), "the step's scope returned although its work didn't finish")
        .orElse(null);
  }

  /** Rejects a value that a later pass couldn't read, because each retry would repeat the work. */
  private @Nullable Object encode(StepId id, Type type, @Nullable Object value) {
    Object json;
    try {
      json = Payloads.encode(value, type, codec);
      Payloads.decode(json, type, codec);
    } catch (IllegalArgumentException e) {
      throw reject("the value of the step " + id + " can't be stored: " + e.getMessage());
    }
    int bytes = ErrorText.bytes(JsonWriter.write(json));
    if (bytes > MAX_VALUE_BYTES) {
      throw reject(
          "the value of the step %s has %d bytes as JSON; the limit is %d. %s"
              .formatted(id, bytes, MAX_VALUE_BYTES, SIZE_ADVICE));
    }
    valueBytes.put(id, bytes);
    int total = valueBytes.values().stream().mapToInt(Integer::intValue).sum();
    if (total > MAX_TOTAL_VALUE_BYTES) {
      throw reject(
          "the step %s was rejected: the values of all steps would have %d bytes; the limit is %d. %s"
              .formatted(id, total, MAX_TOTAL_VALUE_BYTES, SIZE_ADVICE));
    }
    return json;
  }

  private JobFailedException reject(String message) {
    return pass.fail(JobFailedException.permanent(message));
  }

  /** Stores the checkpoint of a suspended pass, and returns its report, or else null. */
  @Nullable LeaseReport suspension() throws InterruptedException {
    Map<String, Object> report = pass.outcome().suspension();
    if (report != null && state.checkpoint() != null && !state.isReportedEarly()) {
      requests.store(
          "the checkpoint",
          LeaseReport.heartbeat(state.token()).with("checkpoint", state.checkpoint()));
    }
    return report == null ? null : LeaseReport.of(state.token(), report);
  }
}
