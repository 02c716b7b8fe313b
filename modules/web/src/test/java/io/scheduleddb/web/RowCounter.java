package io.scheduleddb.web;

import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.NoteStore;
import java.io.Closeable;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/// Counts the rows in the lists that a store returns, which measures work without a clock.
final class RowCounter {
  private final AtomicLong rows = new AtomicLong();
  private volatile CountDownLatch stalled = new CountDownLatch(0);

  /// Returns a store whose reads are counted.
  JobStore counted(JobStore store) {
    return (JobStore) wrap(JobStore.class, store);
  }

  /// Returns the number of rows that are read while `action` runs.
  long during(Runnable action) {
    long before = rows.get();
    action.run();
    return rows.get() - before;
  }

  /// Blocks every use of the store until the result is closed.
  Closeable stall() {
    stalled = new CountDownLatch(1);
    return stalled::countDown;
  }

  private Object wrap(Class<?> type, Object target) {
    return Proxy.newProxyInstance(
        type.getClassLoader(),
        new Class<?>[] {type},
        (_, method, arguments) -> call(target, method, arguments));
  }

  @SuppressWarnings("unchecked")
  private Object call(Object target, Method method, Object[] arguments) throws Throwable {
    stalled.await();
    if (target instanceof JobStore store && method.getName().equals("write")) {
      var work = (Function<JobStore.Writer, ?>) arguments[0];
      return store.write(
          writer -> work.apply((JobStore.Writer) wrap(JobStore.Writer.class, writer)));
    }
    try {
      Object result = method.invoke(target, arguments);
      if (result instanceof List<?> list) {
        rows.addAndGet(list.size());
      } else if (target instanceof NoteStore.Reader && result instanceof Map<?, ?> notes) {
        rows.addAndGet(notes.size());
      }
      boolean isView =
          List.of("reader", "dependencies", "queues", "notes").contains(method.getName());
      return isView ? wrap(method.getReturnType(), result) : result;
    } catch (InvocationTargetException e) {
      throw e.getCause();
    }
  }
}
