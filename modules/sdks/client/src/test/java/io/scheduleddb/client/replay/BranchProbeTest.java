package io.scheduleddb.client.replay;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the probe against the stacks of the JDK's executors. */
class BranchProbeTest {
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void theTasksOfARaceDifferFromThoseOfInvokeAll(boolean isPooled) throws Exception {
    Callable<Boolean> task = BranchProbe::isPlainTask;
    try (ExecutorService executor =
        isPooled ? Executors.newCachedThreadPool() : Executors.newVirtualThreadPerTaskExecutor()) {
      assertTrue(executor.invokeAll(List.of(task)).getFirst().get());
      assertFalse(executor.invokeAny(List.of(task)));
      assertFalse(new ExecutorCompletionService<Boolean>(executor).submit(task).get());
      assertFalse(CompletableFuture.supplyAsync(BranchProbe::isPlainTask, executor).get());
    }
  }
}
