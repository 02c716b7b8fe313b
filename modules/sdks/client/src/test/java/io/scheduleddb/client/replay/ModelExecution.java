package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs the passes of a handler against a {@link ModelServer}. */
final class ModelExecution {
  static final Duration HOUR = Duration.ofHours(1);
  static final PassDriver.Patience IMPATIENT =
      new PassDriver.Patience(Duration.ofMillis(1), Duration.ofMillis(2));

  final ModelServer server = new ModelServer();
  final List<String> effects = new CopyOnWriteArrayList<>();

  /** The errors of the failed attempts. */
  final List<String> errors = new ArrayList<>();

  /** By default, a pass that waits for a timer exceeds the time limit of its test. */
  PassDriver.Patience patience = new PassDriver.Patience(HOUR, HOUR);

  Duration workTimeout = HOUR;
  HistoryProofs proofs = new HistoryProofs();
  int movesUntilKill = Integer.MAX_VALUE;
  ModelHost host;

  enum Result {
    COMPLETED,
    FAILED,
    RETRIED,
    /** It was suspended on a wait that isn't a backoff. */
    WAITED,
    PAUSED
  }

  interface Handler {
    void handle(Job job) throws Exception;
  }

  interface Action {
    void run() throws Exception;
  }

  /** The calls of one pass. */
  final class Job {
    final HandlerPass pass;

    private Job(HandlerPass pass) {
      this.pass = pass;
    }

    /** Runs a step whose effect is its name. */
    void step(String name) throws Exception {
      step(name, () -> effects.add(name));
    }

    void step(String name, Action work) throws Exception {
      pass.step(name, _ -> run(work));
    }

    void tryStep(String name, int attempts, Action work) throws Exception {
      pass.tryStep(name, new Retries(attempts, Duration.ofSeconds(1)), _ -> run(work));
    }

    private Object run(Action work) throws Exception {
      if (host.isStopped()) {
        throw new InterruptedException("stopped");
      }
      work.run();
      return true;
    }

    void sleep(String name, Duration delay) {
      pass.await(
          "sleep",
          name,
          "sleep",
          id -> new PendingWait.Stored(Map.of("name", name, "use", id.use(), "delay", "" + delay)));
    }

    void sleep(String name) {
      sleep(name, HOUR);
    }

    /** Returns the event's value, or null after the timeout. */
    Object event(String name, Duration timeout) {
      return pass.awaitEvent(name, timeout).get("result");
    }

    Object any(String name, Duration timeout, String... events) {
      return pass.awaitAny(name, List.of(events), Map.of("delay", timeout.toString()))
          .map(entry -> entry.get("result"))
          .orElse(null);
    }

    void all(Action... branches) throws Exception {
      all(Integer.MAX_VALUE, List.of(branches));
    }

    void all(int concurrency, List<Action> branches) throws Exception {
      pass.all(
          concurrency,
          branches.stream()
              .<Callable<Object>>map(each ->
                  () -> {
                    each.run();
                    return true;
                  })
              .toList());
    }

    boolean isLastAttempt() {
      return pass.outcome().isLastAttempt();
    }
  }

  /** Runs passes until the execution has an outcome. */
  Result run(Handler handler) {
    for (int passes = 0; passes < 1000; passes++) {
      Result result = pass(handler);
      if (result == Result.COMPLETED || result == Result.FAILED) {
        return result;
      }
    }
    throw new AssertionError("the execution doesn't end; its last error is " + errors.reversed());
  }

  /** Runs one pass, and advances the clock until the next is due. */
  Result pass(Handler handler) {
    host = new ModelHost(server, workTimeout, movesUntilKill);
    HandlerThreads threads = new HandlerThreads();
    var _ = threads.bind();
    HandlerPass pass = new HandlerPass(server.lease(), host, threads, proofs, patience);
    Throwable thrown = null;
    try {
      handler.handle(new Job(pass));
    } catch (Exception | Error e) {
      thrown = e;
    }
    Throwable error = pass.outcome().settle(thrown);
    pass.end("ended");
    error = error == null ? pass.outcome().finish() : error;
    Thread.interrupted();
    assertEquals(List.of(), host.warnings);
    if (error instanceof AssertionError failed) {
      throw failed;
    }
    return error == null && !host.isKilled ? report(pass.outcome().suspension()) : fail(error);
  }

  private Result report(Map<String, Object> suspension) {
    if (suspension == null) {
      return Result.COMPLETED;
    }
    server.suspend(suspension);
    return ModelServer.waitsOf(suspension).stream()
            .allMatch(each -> StepId.ofWait(each).name().endsWith(" (backoff)"))
        ? Result.PAUSED
        : Result.WAITED;
  }

  private Result fail(Throwable error) {
    errors.add(host.isKilled ? "killed" : error.getMessage());
    boolean isFinal = !host.isKilled && (host.isFailureFinal || host.isFinal(error));
    return host.isRateLimit(error) || (server.retry(host.failedStep) && !isFinal)
        ? Result.RETRIED
        : Result.FAILED;
  }
}
