package io.scheduleddb.outbox;

import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends rows concurrently, which lets the client combine them into batches. Sends only once. */
final class RowRequests {
  private final RowSender sender;
  private final RowLocks locks;
  private final Supplier<Duration> timeLeft;

  /** The failure of the requests that were stopped. */
  private AbortedException aborted = new AbortedException("the rows were locked for too long");

  /** Indicates that the sender has stopped waiting for the cluster. */
  static final class AbortedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    AbortedException(String message) {
      super(message);
    }
  }

  RowRequests(OutboxParts parts, RowLocks locks, Supplier<Duration> timeLeft) {
    this.locks = locks;
    this.timeLeft = timeLeft;
    sender = new RowSender(parts.client(), parts.deliveries(), locks);
  }

  /**
   * Sends the rows, and returns the failures by row ID. No request outlasts this method.
   *
   * @param overtaking the IDs of the rows that may only replace an existing job
   */
  Map<Long, RuntimeException> send(List<OutboxRow> rows, Set<Long> overtaking) throws SQLException {
    CompletableFuture<?>[] requests =
        rows.stream()
            .map(row ->
                start(() ->
                    overtaking.contains(row.id()) && !row.cancels()
                        ? sender.replaceExisting(row)
                        : sender.send(row)))
            .toArray(CompletableFuture<?>[]::new);
    try {
      await(CompletableFuture.allOf(requests));
    } finally {
      sender.abort();
    }
    Map<Long, RuntimeException> failures = new HashMap<>();
    for (int i = 0; i < requests.length; i++) {
      RuntimeException thrown = failureOf(requests[i]);
      if (thrown != null) {
        failures.put(rows.get(i).id(), thrown);
      }
    }
    return failures;
  }

  boolean hasCreated(OutboxRow row) {
    return sender.hasCreated(row);
  }

  /**
   * Sends {@linkplain KeyRuns runs}, and returns the rows whose jobs they have created. The other
   * rows must be sent again, which also reports any failure. No request outlasts this method.
   */
  List<OutboxRow> sendRuns(List<List<OutboxRow>> runs) throws SQLException {
    List<CompletableFuture<?>> requests = new ArrayList<>();
    try {
      for (List<OutboxRow> run : runs) {
        requests.add(start(() -> sender.sendRun(run)));
      }
      await(CompletableFuture.allOf(requests.toArray(CompletableFuture<?>[]::new)));
    } finally {
      sender.abort();
    }
    return runs.stream().flatMap(List::stream).filter(sender::hasCreated).toList();
  }

  /** The client reports its failures through the future, so only the row can cause an exception. */
  private static CompletableFuture<?> start(Supplier<CompletableFuture<?>> request) {
    try {
      return request.get();
    } catch (IllegalArgumentException e) {
      return CompletableFuture.failedFuture(e);
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(new IllegalArgumentException(e));
    }
  }

  private void await(CompletableFuture<?> all) throws SQLException {
    while (true) {
      Duration left = timeLeft.get();
      boolean isLast = left.compareTo(RowLocks.RENEWAL_INTERVAL) <= 0;
      try {
        all.get((isLast ? left : RowLocks.RENEWAL_INTERVAL).toNanos(), TimeUnit.NANOSECONDS);
        return;
      } catch (ExecutionException reportedForEachRow) {
        return;
      } catch (TimeoutException e) {
        if (isLast) {
          aborted = new AbortedException("the cluster did not answer in time");
          return;
        }
        locks.renew();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        aborted = new AbortedException("interrupted while sending the outbox");
        return;
      }
    }
  }

  private @Nullable RuntimeException failureOf(CompletableFuture<?> request) {
    if (!request.isDone() || request.isCancelled()) {
      return aborted;
    }
    try {
      request.join();
      return null;
    } catch (CompletionException e) {
      if (e.getCause() instanceof CancellationException) {
        return aborted;
      }
      return e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }
}
