package io.scheduleddb.spring;

import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.springframework.test.context.TestContext;
import org.springframework.test.context.TestExecutionListener;

/**
 * Lets only the contexts of the running tests poll for jobs. Spring keeps the contexts of earlier
 * tests in a cache, and their workers would run the jobs with other beans than the test has mocked.
 * Spring's test framework finds this class in {@code spring.factories}.
 */
final class CachedContextListener implements TestExecutionListener {
  private static final String USAGE = CachedContextListener.class.getName();

  /** The keys are weak, so that a context that leaves Spring's cache can be collected. */
  private static final Map<EmbeddedWorker, Usage> WORKERS = new WeakHashMap<>();

  /** Guarded by {@link #WORKERS}. */
  private static final class Usage {
    int runningTests;
    boolean isSuspended;
  }

  @Override
  public void beforeTestClass(TestContext test) {
    workerOf(test).ifPresent(worker -> activate(worker, 0));
  }

  @Override
  public void prepareTestInstance(TestContext test) {
    workerOf(test).ifPresent(worker -> activate(worker, 0));
  }

  @Override
  public void beforeTestMethod(TestContext test) {
    workerOf(test).ifPresent(worker -> test.setAttribute(USAGE, activate(worker, 1)));
  }

  @Override
  public void afterTestMethod(TestContext test) {
    if (test.removeAttribute(USAGE) instanceof Usage usage) {
      synchronized (WORKERS) {
        usage.runningTests--;
      }
    }
  }

  private static Optional<EmbeddedWorker> workerOf(TestContext test) {
    return test.hasApplicationContext()
        ? Optional.ofNullable(
            test.getApplicationContext().getBeanProvider(EmbeddedWorker.class).getIfUnique())
        : Optional.empty();
  }

  private static Usage activate(EmbeddedWorker current, int startedTests) {
    synchronized (WORKERS) {
      WORKERS.forEach((worker, usage) -> {
        if (!worker.equals(current) && usage.runningTests == 0 && worker.isRunning()) {
          usage.isSuspended = true;
          worker.stop();
        }
      });
      Usage own = WORKERS.computeIfAbsent(current, worker -> new Usage());
      own.runningTests += startedTests;
      if (own.isSuspended) {
        own.isSuspended = false;
        current.start();
      }
      return own;
    }
  }
}
