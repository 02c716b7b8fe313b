package io.scheduleddb.scheduler.search;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.scheduler.config.SearchExecutor;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.SequencedSet;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Runs background searches. Each namespace has a *lane*, in which its searches run one at a time
/// and in order. Lanes run concurrently. Dispatcher thread only.
final class SearchLanes {
  private final Map<NamespaceName, SequencedSet<Task>> lanes = new HashMap<>();
  private final Queue<Task> finished = new ConcurrentLinkedQueue<>();
  private SearchExecutor executor = SearchExecutor.DIRECT;
  private int size;

  /// One search. The first task of a lane is running, or has finished and wasn't polled yet.
  abstract static class Task {
    private final NamespaceName namespace;
    private volatile boolean cancelled;
    private @Nullable SearchResults results;
    private @Nullable Throwable failure;

    Task(NamespaceName namespace) {
      this.namespace = namespace;
    }

    /// Returns the work to run in the background. Called on the dispatcher's thread when the task
    /// starts.
    abstract Supplier<@Nullable SearchResults> start();

    /// Receives the outcome on the dispatcher's thread; null if the job no longer exists.
    abstract void finish(@Nullable SearchResults results);
  }

  void runOn(SearchExecutor executor) {
    this.executor = executor;
  }

  void add(Task task) {
    SequencedSet<Task> lane = lanes.computeIfAbsent(task.namespace, _ -> new LinkedHashSet<>());
    lane.add(task);
    size++;
    if (lane.size() == 1) {
      start(task);
    }
  }

  /// Cancels a task. A queued task is dropped, and a running task is aborted at its next step.
  void cancel(Task task) {
    SequencedSet<Task> lane = lanes.get(task.namespace);
    if (lane != null && lane.contains(task) && !task.cancelled) {
      task.cancelled = true;
      size--;
      if (!lane.getFirst().equals(task)) {
        lane.remove(task);
      }
    }
  }

  /// Delivers the outcomes of finished tasks and starts their successors.
  void poll() {
    for (Task task = finished.poll(); task != null; task = finished.poll()) {
      if (!task.cancelled) {
        size--;
        if (task.failure != null) {
          throw task.failure instanceof RuntimeException failure
              ? failure
              : new IllegalStateException("a schedule search failed", task.failure);
        }
        task.finish(task.results);
      }
      SequencedSet<Task> lane = lanes.getOrDefault(task.namespace, new LinkedHashSet<>());
      lane.remove(task);
      if (lane.isEmpty()) {
        lanes.remove(task.namespace);
      } else {
        start(lane.getFirst());
      }
    }
  }

  private void start(Task task) {
    Supplier<@Nullable SearchResults> work = task.start();
    executor.execute(
        task.namespace,
        () -> {
          try {
            task.results = new Cancellable(task, WorkMeter.current()).measure(work);
          } catch (RuntimeException | Error e) {
            task.failure = e;
          }
          finished.add(task);
        });
  }

  int size() {
    return size;
  }

  int size(NamespaceName namespace) {
    SequencedSet<Task> lane = lanes.get(namespace);
    return lane == null ? 0 : lane.size();
  }

  private record Cancellable(Task task, WorkMeter parent) implements WorkMeter {
    @Override
    public void charge(int steps) {
      if (task.cancelled) {
        throw new CancellationException();
      }
      parent.charge(steps);
    }

    @Override
    public void loaded(long bytes) {
      parent.loaded(bytes);
    }
  }
}
