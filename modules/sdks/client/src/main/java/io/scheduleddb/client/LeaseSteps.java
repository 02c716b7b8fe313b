package io.scheduleddb.client;

import io.scheduleddb.client.CaughtFailures.Failure;
import io.scheduleddb.client.ProvisionalFailures.Revocation;
import io.scheduleddb.client.WorkerNotes.Note;
import io.scheduleddb.client.json.JsonWriter;
import java.lang.reflect.Type;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Runs the steps of one lease. It is created when the handler first uses a step or a wait. */
final class LeaseSteps {
  private static final int MAX_VALUE_BYTES = 256 << 10;
  private static final int MAX_TOTAL_VALUE_BYTES = 1 << 20;
  private static final String SIZE_ADVICE =
      "Store large data elsewhere and return its ID, return only the fields that you need, or read it outside a step";

  private final HandlerPass pass;
  private final CompletableFuture<PendingWaits.Suspension> reported = new CompletableFuture<>();
  private final PassGate gate;
  private final StepRequests requests;
  private final LeaseWaits waits;
  private final LeaseState state;
  private final PayloadCodec codec;
  private final RefusedCalls refused;

  /** Takes a topic, and what the handler does. */
  private final BiConsumer<String, String> warnOnce;

  /** Whether the handler has failed only because of an earlier attempt's failure, now revoked. */
  private volatile boolean needsAnotherPass;

  /** The size of each value that is stored, or is about to be. */
  private final Map<StepId, Integer> valueBytes = new ConcurrentHashMap<>();

  LeaseSteps(
      JsonObject lease, LeaseState state, @Nullable StepOrigin origin, HandlerThreads threads) {
    if (origin == null) {
      throw JobFailedException.permanent("a callback can't use steps or waits; use a worker job");
    }
    if (lease.value("steps") == null) {
      throw new JobFailedException(
          "steps and waits need a release later than 1.1 on all nodes of the cluster");
    }
    String handler = lease.string("handler").orElse("");
    boolean hasBranches = origin.notes().hasBranches(handler);
    this.warnOnce = (topic, predicate) -> origin.notes().warnOnce(handler, topic, predicate);
    this.refused =
        new RefusedCalls(predicate -> origin.notes().warnOnce(handler, "loop", predicate));
    this.pass = new HandlerPass(lease, state, threads, hasBranches);
    this.gate = new PassGate(pass, threads, state);
    this.requests = new StepRequests(origin, state);
    this.waits = new LeaseWaits(lease, state, origin, pass, gate, requests);
    this.state = state;
    this.codec = origin.namespaced().codec();
    lease.objects("steps").stream()
        .map(Step::new)
        .filter(step -> step.json().asMap().containsKey("result"))
        .forEach(step ->
            valueBytes.put(StepId.of(step), ErrorText.bytes(JsonWriter.write(step.result()))));
    if (lease.bool("at_most_once").orElse(false)) {
      pass.reject(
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
    StepCall call = pass.enter(name, Step.Kind.STEP);
    Failure unstored = null;
    try {
      if (call.stored == null) {
        gate.awaitStart(call);
        try {
          store(call, run(call, type, work, scope));
        } catch (Exception | Error e) {
          unstored = HandlerPass.isSuspension(e) ? null : noteFailure(call, e);
          throw e;
        }
      }
      Object value = valueOf(call, type);
      pass.finished(call);
      return value;
    } catch (Exception | Error e) {
      if (unstored != null && !CaughtFailures.isCancellation(e)) {
        gate.awaitTurn(call);
      }
      pass.failed(call, e, unstored);
      throw e;
    } finally {
      pass.leave(call);
    }
  }

  /** Converts the stored value first, because the next call gets its turn soon after this one. */
  private @Nullable Object valueOf(StepCall call, Type type) throws Exception {
    if (call.stored != null
        && call.stored.kind() == Step.Kind.FAILURE
        && pass.isEarlierTry(call.stored)) {
      throw failureOf(call.stored);
    }
    Step stored = Objects.requireNonNull(pass.claim(call));
    try {
      if (stored.kind() == Step.Kind.FAILURE) {
        throw failureOf(stored);
      }
      return Payloads.decode(stored.result(), type, codec);
    } finally {
      gate.awaitTurn(call);
    }
  }

  private static Exception failureOf(Step stored) {
    Throwable failure = StoredFailures.recreate(stored.result());
    if (failure instanceof Error error) {
      throw error;
    }
    return failure instanceof Exception exception ? exception : new RuntimeException(failure);
  }

  private Failure noteFailure(StepCall call, Throwable error) {
    valueBytes.remove(call.id);
    state.log("The step " + call.id + " failed: " + ErrorText.summary(error));
    if (state.stopReason() != null) {
      // The step was interrupted, so the handler must not continue as if it had failed.
      pass.fail(error);
    }
    return pass.claimFailure(call, error);
  }

  /** Runs the work, and returns its value as JSON. */
  private @Nullable Object run(StepCall call, Type type, Callable<?> work, StepScope scope)
      throws Exception {
    requests.requireRunning();
    AtomicReference<Optional<Object>> json = new AtomicReference<>();
    scope.run(() -> {
      // The scope may have waited for a connection.
      requests.requireRunning();
      Object value = HandlerThreads.work(call, work);
      if (Thread.currentThread().isInterrupted()) {
        requests.requireRunning();
      }
      json.set(Optional.ofNullable(encode(call.id, type, value)));
    });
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
      throw pass.reject("the value of the step " + id + " can't be stored: " + e.getMessage());
    }
    int bytes = ErrorText.bytes(JsonWriter.write(json));
    if (bytes > MAX_VALUE_BYTES) {
      throw pass.reject(
          "the value of the step %s has %d bytes as JSON; the limit is %d. %s"
              .formatted(id, bytes, MAX_VALUE_BYTES, SIZE_ADVICE));
    }
    valueBytes.put(id, bytes);
    int total = valueBytes.values().stream().mapToInt(Integer::intValue).sum();
    if (total > MAX_TOTAL_VALUE_BYTES) {
      throw pass.reject(
          "the step %s was rejected: the values of all steps would have %d bytes; the limit is %d. %s"
              .formatted(id, total, MAX_TOTAL_VALUE_BYTES, SIZE_ADVICE));
    }
    return json;
  }

  private void store(StepCall call, @Nullable Object json) throws InterruptedException {
    for (Failure earlier : pass.takeProvisional(call)) {
      store(earlier, "provisional");
    }
    for (Failure earlier : pass.caughtFailures()) {
      if (earlier.id().name().equals(call.id.name())) {
        store(earlier, null);
      }
    }
    Note nesting = pass.nestingOf(call);
    if (nesting != null) {
      store(nesting.id(), nesting.kind(), nesting.value());
    }
    store(call.id, Step.Kind.STEP, json);
  }

  /**
   * Stores a failure.
   *
   * @param flag the reason why it can be revoked, or null
   */
  private void store(Failure failure, @Nullable String flag) throws InterruptedException {
    if (!StoredFailures.canRecreate(failure.error())) {
      throw pass.reject(
          "the step %s threw a %s, which a later pass couldn't create again; catch it inside the step, or add the module jdk.unsupported"
              .formatted(failure.id(), failure.error().getClass().getName()));
    }
    Map<String, Object> value = StoredFailures.describe(failure.error());
    if (pass.isOrdered()) {
      value.put("after", failure.rank().order());
      value.put("tries", failure.tries());
    }
    if (flag != null) {
      value.put(flag, true);
    }
    List<String> lost = ExceptionFields.lost(failure.error());
    if (!lost.isEmpty()) {
      warnOnce.accept(
          "fields",
          "catches an exception from the step %s that later passes get without the fields %s; if it depends on them, catch the exception inside the step and return a value"
              .formatted(failure.id(), lost));
    }
    store(failure.id(), Step.Kind.FAILURE, value);
    pass.storedFailure(failure);
  }

  private void store(StepId id, Step.Kind kind, @Nullable Object json) throws InterruptedException {
    JsonObject response;
    try {
      response =
          requests.store(
              "the step " + id,
              LeaseReport.step(state.token())
                  .with("name", id.name())
                  .with("use", id.useField())
                  .with("failure", kind == Step.Kind.FAILURE ? true : null)
                  .with("result", json)
                  .with("after", pass.isOrdered() ? pass.cursor() : null));
    } catch (RuntimeException e) {
      throw pass.fail(e);
    }
    Map<String, @Nullable Object> own = new HashMap<>(response.asMap());
    own.putAll(Map.of("name", id.name(), "use", (long) id.use(), "kind", EnumNames.of(kind)));
    List<JsonObject> ended = new ArrayList<>(response.objects("steps"));
    ended.add(JsonObject.of(own));
    pass.learn(ended.stream().map(Step::new).toList());
  }

  /** Slows down a handler that keeps calling after its pass has ended. */
  void onCall() {
    if (!pass.isOpen() && !pass.isWorking()) {
      refused.add();
    }
  }

  /**
   * Ends a handler or an interceptor.
   *
   * @return the exception to continue with, or null after a success or a suspension
   */
  @Nullable Throwable settle(@Nullable Throwable thrown, boolean isHandler) {
    Throwable error = pass.settle(thrown);
    if (error != null && state.stopReason() == null) {
      boolean isFinal =
          JobFailedException.unwrap(error) instanceof JobFailedException failed
              && failed.isPermanent();
      Revocation revocation = pass.revokeFor(error, isHandler, isFinal);
      try {
        revoke(revocation, isFinal ? null : "throws");
        needsAnotherPass |= !isFinal && revocation != null && revocation.isOld();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        // The next attempt gets here again.
        error.addSuppressed(e);
      }
    }
    return error;
  }

  /**
   * Stores a revocation.
   *
   * @param action what the handler does, for the warning, or null for none
   */
  private void revoke(@Nullable Revocation revocation, @Nullable String action)
      throws InterruptedException {
    if (revocation == null) {
      return;
    }
    store(revocation.note().id(), revocation.note().kind(), revocation.note().value());
    if (action != null) {
      String predicate =
          "%s after the step %s has failed and later steps have run. That step will run again, but no stored step will. If the later steps undo or replace work, throw JobFailedException.permanent after them. If they release a lock, take and release it inside the step that needs it"
              .formatted(action, revocation.first());
      state.log("The handler " + predicate);
      warnOnce.accept("retry", predicate);
    }
  }

  /** Returns the report that repeats a failed pass at once, if it has only replayed a failure. */
  @Nullable LeaseReport anotherPass() {
    return needsAnotherPass
        ? new PendingWaits.Suspension(List.of(), Duration.ZERO, false).report(state.token(), true)
        : null;
  }

  /**
   * Returns the pending suspension, if any. The lease ends with it, so the caught failures and the
   * checkpoint are stored first.
   */
  @Nullable LeaseReport finish() throws InterruptedException {
    PendingWaits.Suspension suspension = pass.suspension();
    if (suspension == null) {
      return null;
    }
    if (suspension.storesFailures()) {
      for (Failure failure : pass.caughtFailures()) {
        store(failure, pass.isObserved(failure) ? null : "unseen");
      }
    } else if (!Duration.ZERO.equals(suspension.delay())) {
      revoke(pass.revokeForSnooze(), "snoozes");
    }
    if (state.checkpoint() != null) {
      requests.store(
          "the checkpoint",
          LeaseReport.heartbeat(state.token()).with("checkpoint", state.checkpoint()));
    }
    reported.complete(suspension);
    return suspension.report(state.token(), pass.isOrdered());
  }

  /** Asks for another pass, unless the suspension's own report can still do that. */
  void wakeForBranch() {
    var unused =
        reported.thenAccept(suspension -> {
          if (pass.isOrdered() && !Duration.ZERO.equals(suspension.delay())) {
            requests.sendInBackground(suspension.withoutDelay().report(state.token(), true));
          }
        });
  }
}
