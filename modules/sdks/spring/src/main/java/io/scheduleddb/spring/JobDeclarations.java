package io.scheduleddb.spring;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the jobs of the {@link ScheduledJob} methods stored in the cluster.
 *
 * <p>Each job has a label with a digest of its declaration, and is replaced only if the digest
 * differs. A restart therefore changes neither a job's timing nor what an operator did to it. A job
 * whose method is gone is reported and never deleted, because another instance may still run it.
 */
public final class JobDeclarations {
  private static final Log LOG = LogFactory.getLog(JobDeclarations.class);
  private static final Duration POLL_TIMEOUT = Duration.ofSeconds(10);
  private static final long FIRST_RETRY_MS = 500;

  private final ScheduledDbClient client;
  private final ApplicationQueue queue;
  private volatile DeclaredJobs declared = DeclaredJobs.NONE;
  private volatile @Nullable Worker worker;
  private volatile Runnable cleanup = () -> {};
  private volatile SyncResult latest = SyncResult.initial(DeclaredJobs.NONE);

  JobDeclarations(ScheduledDbClient client, ApplicationQueue queue) {
    this.client = client;
    this.queue = queue;
  }

  void declare(DeclaredJobs jobs) {
    declared = jobs;
    latest = SyncResult.initial(jobs);
  }

  DeclaredJobs declared() {
    return declared;
  }

  SyncResult latest() {
    return latest;
  }

  /**
   * Creates or updates the declared jobs now, even if another running version declares them
   * differently, and waits until the cluster has heard from the worker. The starter stores the jobs
   * in the background; call this in a test after the node has been reset. That also deletes the
   * records of exactly-once steps from earlier tests.
   *
   * @throws io.scheduleddb.client.NoAnswerException if the cluster is unreachable
   * @throws IllegalStateException if a job was rejected; the other jobs are still stored
   */
  public void synchronize() {
    cleanup.run();
    SyncResult result = compare(SyncRound.Trigger.EXPLICIT, Set.of());
    if (!result.rejected().isEmpty()) {
      throw new IllegalStateException("scheduled jobs were rejected: " + result.rejected());
    }
    Worker running = worker;
    if (running != null && running.running() == 0) {
      running.pollNow(POLL_TIMEOUT);
    }
  }

  void onSynchronize(Runnable action) {
    cleanup = action;
  }

  void use(@Nullable Worker running) {
    worker = running;
  }

  /** Compares the jobs until the thread is interrupted, or there is no job to watch. */
  void synchronizeEvery(Duration interval) {
    SyncRound.Trigger trigger = SyncRound.Trigger.STARTUP;
    Set<String> orphaned = Set.of();
    String logged = "";
    for (long pause = FIRST_RETRY_MS; ; pause = Math.min(2 * pause, interval.toMillis())) {
      try {
        SyncResult result = compare(trigger, orphaned);
        if (declared.equals(DeclaredJobs.NONE) && result.obsolete().isEmpty()) {
          return;
        }
        trigger = SyncRound.Trigger.PERIODIC;
        orphaned = result.orphaned();
        logged = "";
        pause = interval.toMillis();
      } catch (RuntimeException e) {
        orphaned = Set.of();
        if (!logged.equals(e.getClass().getName()) && !Thread.currentThread().isInterrupted()) {
          logged = e.getClass().getName();
          LOG.warn(
              "Synchronizing the scheduled jobs failed and will be retried: " + e.getMessage());
        }
      }
      try {
        Thread.sleep(pause);
      } catch (InterruptedException stopped) {
        return;
      }
    }
  }

  private synchronized SyncResult compare(SyncRound.Trigger trigger, Set<String> orphaned) {
    SyncResult result = new SyncRound(client, queue, declared, trigger, orphaned).run();
    List<String> logged = latest.messages();
    result.messages().stream().filter(each -> !logged.contains(each)).forEach(LOG::warn);
    latest = result;
    return result;
  }
}
