package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.replay.BranchProbe.Activity;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/**
 * Runs one thread at a time on a fake clock, in an order that depends only on the seed. Its
 * combinators behave like those of the JDK, which would block where it can't see that.
 */
final class SimulatedThreads extends PassTimer {
  private static final long FOREVER = Long.MAX_VALUE / 2;
  private static final int MAX_TURNS = 2_000_000;

  long now;
  boolean isKilled;
  int engineParks;
  boolean isPoolKnown = true;

  /** The longest time for which no thread has read or had an effect. */
  long longestStallMs;

  private long activeUntil;
  private final Random random;
  private final Map<Thread, Fiber> fibers = new LinkedHashMap<>();
  private final Semaphore yielded = new Semaphore(0);
  private CompletableFuture<Boolean> poolClosed = new CompletableFuture<>();

  /** Unwinds the threads of a killed worker. */
  static final class Killed extends Error {
    private static final long serialVersionUID = 1L;
  }

  /** A thread, and the future of its task. */
  final class Fiber {
    private final Semaphore turn = new Semaphore(0);
    private final CompletableFuture<String> result = new CompletableFuture<>();
    private long wakeAt = now;
    private boolean isInterrupted;
    private boolean isPooled;
    private boolean isJoining;

    void interrupt() {
      isInterrupted = true;
      wakeAt = now;
    }

    String get() throws Exception {
      return SimulatedThreads.this.get(result);
    }
  }

  SimulatedThreads(Random random) {
    this.random = random;
  }

  /** Starts a task. A pooled thread inherits nothing, and outlives the task. */
  Fiber fork(boolean isPooled, Callable<String> task) {
    Fiber fiber = new Fiber();
    fiber.isPooled = isPooled;
    CompletableFuture<Boolean> closed = poolClosed;
    Runnable body =
        () -> {
          try {
            resume(fiber);
            fiber.result.complete(task.call());
          } catch (Exception | Error e) {
            fiber.result.completeExceptionally(new CompletionException(e));
          }
          yielded.release();
          if (isPooled) {
            closed.join();
          }
        };
    fibers.put(Thread.ofVirtual().inheritInheritableThreadLocals(!isPooled).start(body), fiber);
    return fiber;
  }

  /** Runs until all tasks have ended. */
  void run() throws InterruptedException {
    // Handing over between virtual threads is several times faster.
    try (ExecutorService scheduler = Executors.newVirtualThreadPerTaskExecutor()) {
      scheduler
          .submit(() -> {
            schedule();
            return true;
          })
          .get();
    } catch (ExecutionException e) {
      throw new AssertionError(e.getCause());
    }
  }

  private void schedule() throws InterruptedException {
    activeUntil = now;
    for (int turns = 0; !fibers.isEmpty(); turns++) {
      if (!isKilled) {
        now =
            Math.max(
                now, fibers.values().stream().mapToLong(each -> each.wakeAt).min().orElseThrow());
      }
      assertTrue(now < FOREVER && turns < MAX_TURNS, "the handler is stuck");
      longestStallMs = Math.max(longestStallMs, now - activeUntil);
      List<Thread> due =
          fibers.keySet().stream()
              .filter(each -> isKilled || fibers.get(each).wakeAt <= now)
              .toList();
      Thread thread = due.get(random.nextInt(due.size()));
      Fiber fiber = fibers.get(thread);
      fiber.turn.release();
      yielded.acquire();
      if (fiber.result.isDone() && !fibers.remove(thread).isPooled) {
        thread.join();
      }
    }
    isKilled = false;
    poolClosed.complete(true);
    poolClosed = new CompletableFuture<>();
  }

  private void resume(Fiber fiber) {
    fiber.turn.acquireUninterruptibly();
    if (isKilled) {
      throw new Killed();
    }
    if (fiber.isInterrupted) {
      fiber.isInterrupted = false;
      Thread.currentThread().interrupt();
    }
  }

  private void yieldFor(long millis) {
    Fiber fiber = fibers.get(Thread.currentThread());
    fiber.isJoining = millis == FOREVER;
    fiber.isInterrupted |= Thread.interrupted();
    fiber.wakeAt = fiber.isInterrupted ? now : now + millis;
    yielded.release();
    resume(fiber);
  }

  @Override
  long millis() {
    return now;
  }

  @Override
  Supplier<Activity> probe() {
    Fiber fiber = fibers.get(Thread.currentThread());
    return () ->
        fiber.result.isDone()
            ? Activity.ENDED
            : !isPoolKnown || fiber.isJoining ? Activity.BLOCKED : Activity.WORKING;
  }

  @Override
  void runDetached(Runnable task) {
    fork(false, Executors.callable(task, ""));
  }

  @Override
  boolean isJoining(Thread thread) {
    return !fibers.containsKey(thread) || fibers.get(thread).isJoining;
  }

  @Override
  void park(long millis) {
    engineParks++;
    yieldFor(millis);
  }

  @Override
  void unpark(Thread thread) {
    if (fibers.containsKey(thread)) {
      fibers.get(thread).wakeAt = now;
    }
  }

  void sleep(long millis) throws InterruptedException {
    activeUntil = Math.max(activeUntil, now + millis);
    for (long end = now + millis; now < end; ) {
      yieldFor(end - now);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
  }

  void noteActivity() {
    activeUntil = Math.max(activeUntil, now);
  }

  /** Lets time pass as a request does, which ignores interrupts. */
  void transmit() {
    boolean isInterrupted = Thread.interrupted();
    yieldFor(random.nextInt(5));
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  <T> T get(CompletableFuture<T> future) throws Exception {
    Thread waiter = Thread.currentThread();
    var _ = future.whenComplete((_, _) -> unpark(waiter));
    while (!future.isDone()) {
      yieldFor(FOREVER);
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
    }
    return future.get();
  }

  private static CompletableFuture<?>[] results(List<Fiber> tasks) {
    return tasks.stream().map(each -> each.result).toArray(CompletableFuture<?>[]::new);
  }

  String anyOf(List<Fiber> tasks) throws Exception {
    return (String) get(CompletableFuture.anyOf(results(tasks)));
  }

  void allOf(List<Fiber> tasks) throws Exception {
    get(CompletableFuture.allOf(results(tasks)));
  }

  String invokeAny(List<Fiber> tasks) throws Exception {
    CompletableFuture<String> first = new CompletableFuture<>();
    AtomicInteger left = new AtomicInteger(tasks.size());
    for (Fiber each : tasks) {
      var _ =
          each.result.handle((value, error) ->
              error == null
                  ? first.complete(value)
                  : left.decrementAndGet() == 0 && first.completeExceptionally(error));
    }
    try {
      return get(first);
    } finally {
      tasks.forEach(Fiber::interrupt);
    }
  }

  /** Waits for all tasks, and throws if one has failed. */
  String invokeAll(List<Fiber> tasks) throws Exception {
    try {
      allOf(tasks);
      return tasks.stream().map(each -> each.result.join()).toList().toString();
    } finally {
      tasks.forEach(Fiber::interrupt);
    }
  }
}
