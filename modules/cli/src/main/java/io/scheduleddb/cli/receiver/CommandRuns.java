package io.scheduleddb.cli.receiver;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/// Runs a command once per execution, however often the call arrives. A duplicate call gets the
/// result of the run that is in progress or has succeeded. A failed command runs again.
final class CommandRuns {
  private static final int MAX_RUNS = 10_000;

  private final Map<String, CompletableFuture<CommandRun>> runs =
      new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(
            Map.Entry<String, CompletableFuture<CommandRun>> eldest) {
          return size() > MAX_RUNS && eldest.getValue().isDone();
        }
      };

  /// Returns the result for `id`, running the command if there is none.
  CommandRun result(String id, Callable<CommandRun> command)
      throws InterruptedException, ExecutionException {
    CompletableFuture<CommandRun> future = new CompletableFuture<>();
    CompletableFuture<CommandRun> earlier;
    synchronized (runs) {
      earlier = runs.putIfAbsent(id, future);
    }
    if (earlier != null) {
      return earlier.get();
    }
    try {
      CommandRun run = command.call();
      if (run.exitCode() != 0) {
        forget(id);
      }
      future.complete(run);
      return run;
    } catch (InterruptedException e) {
      forget(id);
      future.completeExceptionally(e);
      throw e;
    } catch (Exception e) {
      forget(id);
      future.completeExceptionally(e);
      throw new ExecutionException(e);
    }
  }

  private void forget(String id) {
    synchronized (runs) {
      runs.remove(id);
    }
  }
}
