package io.scheduleddb.cli.invocation;

import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;

/// Tells the thread that created it when to stop the command: after SIGTERM or Ctrl-C, when the
/// thread is interrupted, or when the server rejects the command.
public final class StopRequest implements AutoCloseable {
  private final CountDownLatch requested = new CountDownLatch(1);
  private final Thread hook;
  private volatile @Nullable String refusal;

  public StopRequest() {
    Thread owner = Thread.currentThread();
    hook = new Thread(() -> delayExit(owner), "stop");
    Runtime.getRuntime().addShutdownHook(hook);
  }

  /// Keeps the JVM running until the owner, which is the main thread, halts it with an exit code.
  private void delayExit(Thread owner) {
    requested.countDown();
    try {
      owner.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public void refuse(String reason) {
    refusal = reason;
    requested.countDown();
  }

  /// Waits for the request, and returns the reason if the server has rejected the command.
  public @Nullable String await() {
    try {
      requested.await();
    } catch (InterruptedException e) {
      // The interrupt is the request. Restoring it would cut the graceful shutdown short.
    }
    return refusal;
  }

  @Override
  public void close() {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException e) {
      // The JVM is already shutting down.
    }
  }
}
