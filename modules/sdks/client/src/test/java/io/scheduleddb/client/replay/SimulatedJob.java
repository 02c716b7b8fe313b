package io.scheduleddb.client.replay;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** What a handler can call, either in a pass or as plain code. Durations are in milliseconds. */
interface SimulatedJob {
  long HOUR = 3_600_000;

  /** A handler, or a part of one. */
  interface Code {
    String run(SimulatedJob job) throws Exception;
  }

  interface TriedWork {
    String run(String key) throws Exception;
  }

  SimulatedThreads threads();

  String step(String name, Callable<String> work) throws Exception;

  /** Waits, and returns whether the time ran out. */
  boolean await(String kind, String name, long millis) throws Exception;

  /** Gives the work its idempotency key, and throws a {@code FinalFailure} after the last try. */
  default String tryStep(String name, int attempts, TriedWork work) throws Exception {
    throw new UnsupportedOperationException();
  }

  /** Returns the event's value, or null after the deadline, which has a delay or a time. */
  default String waitForAny(String name, List<String> events, Map<String, Object> end)
      throws Exception {
    throw new UnsupportedOperationException();
  }

  /** Returns the value, or null after the timeout. */
  default String waitForEvent(String name, long timeout) throws Exception {
    throw new UnsupportedOperationException();
  }

  void effect(String text);

  boolean readLastAttempt();

  default String step(String name) throws Exception {
    return step(
        name,
        () -> {
          effect(name);
          return name;
        });
  }

  /** Lets time pass outside steps. */
  default String read(long millis) throws InterruptedException {
    threads().sleep(millis);
    return "";
  }

  default String failingStep(String name) throws Exception {
    return step(
        name,
        () -> {
          effect(name);
          throw new IOException(name);
        });
  }

  default String sleep(String name, long millis) throws Exception {
    await("sleep", name, millis);
    return name;
  }

  default String event(String name, long timeout) throws Exception {
    return await("event", name, timeout) ? name + " timed out" : name;
  }

  default List<SimulatedThreads.Fiber> fork(boolean isPooled, Code... branches) {
    return Stream.of(branches).map(each -> threads().fork(isPooled, () -> each.run(this))).toList();
  }
}
