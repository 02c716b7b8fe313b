package io.scheduleddb.consensus.ratis;

import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.util.AwaitForSignal;

/// A signal for one thread that is remembered until the thread waits. Ratis' own is lost if it
/// arrives just before the wait, which only its many redundant signals make up for.
final class LatchedSignal extends AwaitForSignal {
  private final Semaphore signals = new Semaphore(0);

  LatchedSignal(Object name) {
    super(name);
  }

  @Override
  public void await() throws InterruptedException {
    signals.acquire();
    signals.drainPermits();
  }

  @Override
  public boolean await(long time, TimeUnit unit) throws InterruptedException {
    boolean isSignaled = time > 0 && signals.tryAcquire(time, unit);
    return signals.drainPermits() > 0 || isSignaled;
  }

  @Override
  public void signal() {
    signals.release();
  }
}
