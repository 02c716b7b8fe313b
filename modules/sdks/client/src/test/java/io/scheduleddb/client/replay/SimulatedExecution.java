package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.text.ErrorText;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Runs the passes of one execution on a fake clock, with kills, shutdowns and outages. */
final class SimulatedExecution {
  private static final int MAX_PASSES = 500;

  final SimulatedThreads threads;
  final SimulatedStepServer server;
  final List<String> effects = new ArrayList<>();
  final List<String> warnings = new ArrayList<>();
  final List<String> errors = new ArrayList<>();
  final List<String> trace = new ArrayList<>();

  /** The faults by their point. There is one before and after each effect and each request. */
  final Map<Integer, Fault> faults = new HashMap<>();

  Consumer<Map<String, Object>> editLease = _ -> {};
  Runnable betweenPasses = () -> {};
  long outageMs;
  long workTimeoutMs = SimulatedJob.HOUR;
  int points;
  int passes;

  /** The time for which the execution has held a worker. */
  long leasedMs;

  /** "completed" or "failed". */
  String outcome;

  private long resumeAt;

  enum Fault {
    KILL,
    /** The worker stops, and its shutdown period is long enough. */
    SHUTDOWN,
    /** The shutdown period has ended. */
    STOP
  }

  /** Ends the execution without a retry. */
  static final class FinalFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    FinalFailure(String message) {
      super(message);
    }
  }

  private static final class Suspended extends Error {
    private static final long serialVersionUID = 1L;
  }

  SimulatedExecution(long seed) {
    threads = new SimulatedThreads(new Random(seed));
    server = new SimulatedStepServer(threads);
  }

  void run(SimulatedJob.Code handler) throws InterruptedException {
    for (outcome = null; outcome == null; ) {
      assertTrue(++passes < MAX_PASSES, this::toString);
      trace.add(threads.now + " pass " + passes);
      Pass pass = new Pass();
      resumeAt = 0;
      pass.root = threads.fork(false, () -> pass.run(handler));
      threads.run();
      leasedMs += threads.now - pass.leasedAt;
      if (!pass.isReported) {
        assertEquals(Fault.KILL, pass.fault, this::toString);
        outcome = server.retry(null, true) ? null : "failed";
      }
      threads.now = resumeAt > threads.now ? resumeAt + outageMs : threads.now + 1;
      betweenPasses.run();
    }
  }

  long expiries() {
    return server.marks.stream().filter(mark -> mark.matches("j:(expired|endless) .*")).count();
  }

  @Override
  public String toString() {
    return String.join("\n", trace);
  }

  private final class Pass implements PassHost, SimulatedJob {
    private final long leasedAt = threads.now;
    private final HandlerThreads own = new HandlerThreads();
    private final HandlerPass engine;
    private SimulatedThreads.Fiber root;
    private Fault fault;
    private boolean isLast;
    private boolean isReported;
    private boolean isFinal;
    private String failedStep;

    Pass() {
      Map<String, Object> lease = server.lease();
      editLease.accept(lease);
      isLast = server.failures + 1 >= server.maxAttempts;
      engine = new HandlerPass(lease, this, own, threads);
    }

    String run(Code handler) throws InterruptedException {
      own.bind();
      Throwable thrown = null;
      try {
        handler.run(this);
      } catch (Exception | Error e) {
        thrown = e;
      }
      PassOutcome end = engine.outcome();
      Throwable error = end.settle(thrown, true);
      engine.end("the handler has ended");
      Map<String, Object> suspension =
          error != null ? end.anotherPass() : end.storeFailures() ? end.suspension() : null;
      point();
      isReported = true;
      if (suspension != null) {
        wake(suspension);
      } else if (error == null) {
        outcome = "completed";
      } else if (isStopped() && !isFinal(error)) {
        server.attempt++;
      } else {
        log(ErrorText.summary(error));
        errors.add(error.getMessage());
        outcome = server.retry(failedStep, false) && !isFinal && !isFinal(error) ? null : "failed";
      }
      return "";
    }

    private void point() {
      if (!threads.isKilled && faults.containsKey(points++) && !isStopped()) {
        fault = faults.get(points - 1);
        log(fault.name());
        threads.isKilled = fault == Fault.KILL;
        if (isStopped()) {
          root.interrupt();
        }
      }
      if (threads.isKilled) {
        throw new SimulatedThreads.Killed();
      }
    }

    @Override
    public SimulatedThreads threads() {
      return threads;
    }

    @Override
    public String step(String name, Callable<String> work) throws Exception {
      log("calls " + name + " " + new StepId(name, 1).markId());
      return engine.step(
          name,
          _ -> {
            if (isStopped()) {
              throw new InterruptedException();
            }
            return work.call();
          },
          entry -> (String) entry.get("result"));
    }

    @Override
    public boolean await(String kind, String name, long millis) throws Exception {
      log("calls " + name + " " + new StepId(name, 1).markId());
      return engine.await(
          kind,
          name,
          kind,
          id ->
              new PendingWait.Stored(
                  Map.of("name", name, "use", id.use(), "kind", kind, "millis", millis)),
          entry -> new StepEntry(entry).has("timed_out"));
    }

    @Override
    public String tryStep(String name, int attempts, TriedWork work) throws Exception {
      log("tries " + name + " " + new StepId(name, 1).markId());
      Supplier<String> key =
          () -> Objects.requireNonNullElse(engine.tries().sharedKey(name), engine.keyText(name));
      return engine
          .tries()
          .run(
              new Tries.Request(name, attempts, Duration.ofSeconds(1), key, this::backOff),
              _ -> {
                if (isStopped()) {
                  throw new InterruptedException();
                }
                return work.run(key.get());
              },
              entry -> (String) entry.get("result"));
    }

    private void backOff(String name, Duration delay) {
      try {
        sleep(name, delay.toMillis());
      } catch (RuntimeException e) {
        throw e;
      } catch (Exception e) {
        throw new IllegalStateException(e);
      }
    }

    @Override
    public String waitForAny(String name, List<String> events, Map<String, Object> end)
        throws Exception {
      log("chooses " + name + " " + new StepId(name, 1).markId());
      return engine
          .choices()
          .awaitAny(name, events, end)
          .map(entry -> (String) entry.get("result"))
          .orElse(null);
    }

    @Override
    public String waitForEvent(String name, long timeout) throws Exception {
      log("awaits " + name + " " + new StepId(name, 1).markId());
      return engine
          .choices()
          .awaitEvent(name, Duration.ofMillis(timeout), entry -> (String) entry.get("result"));
    }

    @Override
    public void effect(String text) {
      point();
      effects.add(text);
      threads.noteActivity();
      point();
    }

    @Override
    public Map<String, ?> send(String subject, Map<String, Object> report) {
      threads.transmit();
      point();
      Map<String, Object> response = server.apply(report);
      if (!List.of().equals(report.get("waits")) || report.containsKey("marks")) {
        log(report.toString());
      }
      point();
      threads.transmit();
      return response;
    }

    @Override
    public void wake(Map<String, Object> report) {
      log(report.toString());
      resumeAt =
          server.apply(report).get("has_ended").equals(true) || report.containsKey("delay")
              ? 0
              : server.nextEnd();
    }

    @Override
    public void log(String line) {
      trace.add(threads.now + "   " + line);
    }

    @Override
    public void warn(String topic, String predicate) {
      if (!threads.isKilled) {
        warnings.add(predicate);
      }
    }

    @Override
    public boolean isStopped() {
      return fault == Fault.STOP;
    }

    @Override
    public boolean isWorkerStopping() {
      return fault != null;
    }

    @Override
    public boolean isAboutToTimeOut() {
      return threads.now - leasedAt >= workTimeoutMs - 1000;
    }

    @Override
    public boolean isLastAttempt() {
      return isLast;
    }

    @Override
    public boolean readLastAttempt() {
      return engine.outcome().isLastAttempt();
    }

    @Override
    public void budgetWasReset() {
      isLast = server.maxAttempts == 1;
    }

    @Override
    public void describeFailure(String step, boolean isFinal) {
      failedStep = step;
      this.isFinal = isFinal;
    }

    @Override
    public RuntimeException newFailure(String message, boolean isFinal) {
      return isFinal ? new FinalFailure(message) : new IllegalStateException(message);
    }

    @Override
    public RuntimeException newStepFailure(String step, String reason) {
      return new FinalFailure(step + " failed: " + reason);
    }

    @Override
    public boolean isUncounted(Throwable error) {
      return false;
    }

    @Override
    public String reasonOf(Throwable error) {
      return error.getMessage();
    }

    @Override
    public Optional<Duration> retryDelay(Throwable error) {
      return Optional.empty();
    }

    @Override
    public Error newSuspension() {
      return new Suspended();
    }

    @Override
    public boolean isSuspension(Throwable error) {
      return ErrorText.chain(error).stream().anyMatch(Suspended.class::isInstance);
    }

    @Override
    public boolean isFinal(Throwable error) {
      return error instanceof FinalFailure;
    }

    @Override
    public boolean isRateLimit(Throwable error) {
      return false;
    }
  }
}
