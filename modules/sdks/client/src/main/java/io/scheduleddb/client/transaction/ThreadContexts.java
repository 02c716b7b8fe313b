package io.scheduleddb.client.transaction;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The contexts that the interceptors of a handler have added to its thread. */
public final class ThreadContexts {
  private static final ThreadLocal<List<ThreadContext>> CURRENT = new ThreadLocal<>();

  private ThreadContexts() {}

  /** Adds a context to the current thread, and returns the action that undoes that. */
  public static Runnable add(ThreadContext context) {
    return set(Stream.concat(current().stream(), Stream.of(context)).toList());
  }

  /** Captures all contexts of the current thread. The other thread can pass them on again. */
  public static ThreadContext.Captured capture() {
    List<ThreadContext> contexts = current();
    List<ThreadContext.Captured> states = contexts.stream().map(ThreadContext::capture).toList();
    return () -> {
      Deque<Runnable> undo = new ArrayDeque<>(List.of(set(contexts)));
      states.forEach(each -> undo.push(each.bind()));
      return () -> undo.forEach(Runnable::run);
    };
  }

  private static List<ThreadContext> current() {
    return Objects.requireNonNullElse(CURRENT.get(), List.of());
  }

  private static Runnable set(List<ThreadContext> contexts) {
    List<ThreadContext> outer = CURRENT.get();
    CURRENT.set(contexts);
    return outer == null ? CURRENT::remove : () -> CURRENT.set(outer);
  }
}
