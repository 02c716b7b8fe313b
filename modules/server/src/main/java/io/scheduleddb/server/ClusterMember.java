package io.scheduleddb.server;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.log.ClusterView;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.service.ZoneImpact;
import io.scheduleddb.consensus.RatisReplicator;
import io.scheduleddb.delivery.HttpCallSender;
import io.scheduleddb.scheduler.Scheduler;
import io.scheduleddb.server.process.LoggingSetup;
import io.scheduleddb.server.secret.SecretKeyWatch;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/// The components that run once a node knows its cluster: the log, the scheduler and deliveries.
/// Stops them in an order that neither delays calls nor loses their results.
final class ClusterMember implements AutoCloseable {
  private static final Logger LOG = Logger.getLogger("scheduled-db");

  /// How long a stopping leader waits for in-flight calls before it transfers leadership. This is
  /// long enough for responsive receivers, and short enough that newly due calls aren't late.
  private static final Duration WAIT_BEFORE_HANDOVER = Duration.ofSeconds(2);

  /// The timeout of the leadership transfer.
  private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(3);

  /// How long a shutdown waits, after the last call has ended, for its result to reach the log.
  private static final Duration RECORDING_TIMEOUT = Duration.ofSeconds(5);

  private static final int ZONE_IMPACT_PAGE_JOBS = 100;

  private final RatisReplicator replicator;
  private final HttpCallSender callSender;
  private final Scheduler.Running scheduler;
  private final DispatchLoop loop;
  private final SecretKeyWatch secretKeys;

  ClusterMember(
      RatisReplicator replicator,
      HttpCallSender callSender,
      Scheduler.Running scheduler,
      DispatchLoop loop,
      SecretKeyWatch secretKeys) {
    this.replicator = replicator;
    this.callSender = callSender;
    this.scheduler = scheduler;
    this.loop = loop;
    this.secretKeys = secretKeys;
    LoggingSetup.stoppedMembers(replicator::mentionsStoppedMember);
  }

  /// Returns the problem with this node's log, or null if there is none.
  @Nullable String trouble() {
    return replicator.view().trouble();
  }

  /// Returns why this node refuses new jobs for lack of disk space, or null.
  @Nullable String shortage() {
    return replicator.localCapacity().shortage();
  }

  /// Returns the number of stored jobs in each status.
  Map<JobStatus, Long> jobCounts() {
    return scheduler.services().jobs().counts();
  }

  /// Returns the next page of the jobs that this node's time zone data schedules differently.
  ZoneImpact zoneImpact(long afterJob) {
    return scheduler
        .services()
        .insight()
        .zoneImpact(afterJob, ZONE_IMPACT_PAGE_JOBS, Replicator.Consistency.LINEARIZABLE);
  }

  /// Stops starting deliveries and transfers leadership to another node, if there is one. Waits up
  /// to `timeout` for in-flight deliveries and records their results. If another node has become
  /// the leader by then, the results can't be recorded, and that node repeats the calls.
  void retire(Duration timeout) {
    CompletableFuture<Void> stopped = scheduler.stop();
    if (replicator.view().leads() && hasSuccessor()) {
      await(stopped, timeout.compareTo(WAIT_BEFORE_HANDOVER) < 0 ? timeout : WAIT_BEFORE_HANDOVER);
      await(scheduler.relinquishGrants(), RECORDING_TIMEOUT);
      handOver();
    }
    callSender.drain(timeout);
    if (!await(stopped, RECORDING_TIMEOUT)) {
      LOG.warning("not every delivery could be recorded; some will be repeated");
    }
  }

  private boolean hasSuccessor() {
    ClusterView view = replicator.view();
    return view.voters() > 1;
  }

  private void handOver() {
    try {
      replicator.membership().transfer(null, HANDOVER_TIMEOUT);
    } catch (ProblemException e) {
      LOG.log(Level.WARNING, "the leadership transfer failed: {0}", e.problem().detail());
    }
  }

  private static boolean await(CompletableFuture<Void> done, Duration timeout) {
    try {
      done.get(timeout.toMillis(), TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IllegalStateException(e.getCause());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /// Must be called after [#retire], once no more requests arrive.
  @Override
  public void close() {
    secretKeys.close();
    loop.close();
    callSender.close();
    replicator.close();
  }
}
