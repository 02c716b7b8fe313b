package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.cluster.CallExchange;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.secret.SecretCipher;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/// Creates the schedulers of simulated nodes. The scheduler's tests implement this interface, so
/// this module doesn't have to depend on the scheduler.
@FunctionalInterface
public interface SchedulerFactory {
  /// The steps of an execution, and those of them that are open waits.
  record Steps(List<StoredStep> all, List<StoredStep> openWaits) {}

  /// Decodes the steps of an execution. Only the histories with steps need this.
  default Steps steps(JobStore.Reader store, long job, Instant due) {
    throw new UnsupportedOperationException("this factory doesn't decode steps");
  }

  /// Returns a factory whose schedulers keep their history for `retention`.
  default SchedulerFactory withRetention(Duration retention) {
    throw new UnsupportedOperationException("this factory has a fixed retention");
  }

  /// Creates the scheduler of a process that has just started.
  Starting create(Limits limits, JobStore store, InstantSource clock, RandomGenerator random);

  /// The configuration of one scheduler.
  ///
  /// @param node the node's name
  /// @param calls the maximum number of concurrent calls
  /// @param callsPerHost the maximum number of concurrent calls to one host
  /// @param buffered the maximum number of due entries in memory
  /// @param catchUpRate how many backlog entries start per second
  record Limits(
      String node, Duration slotGap, int calls, int callsPerHost, int buffered, int catchUpRate) {}

  /// A scheduler that isn't connected to a log yet.
  interface Starting {
    /// Returns the state machine to which the log is applied.
    StateMachine stateMachine();

    /// Sets the monotonic clock, in nanoseconds.
    void measureWith(LongSupplier nanoTime);

    /// Connects the scheduler to its log and, through `exchange`, to other nodes that make calls.
    Running connect(
        Replicator log,
        CallSender callSender,
        CallExchange exchange,
        SecretCipher cipher,
        Tracing tracing);
  }

  /// The running scheduler of one node.
  interface Running {
    /// Returns the services that handle user requests.
    Services services();

    /// Sets the callback to run when [#step] has work.
    void onWork(Runnable wake);

    /// Does the work that is due at `now` and returns when to call again.
    Instant step(Instant now);

    /// Responds to a message from a node that makes calls on behalf of this node.
    CompletableFuture<byte[]> respondToDelegate(byte[] message);

    /// Stops starting calls. The result completes when all outcomes are recorded.
    CompletableFuture<Void> stop();

    /// Releases this node's grants to deliver time slots, even if calls are in flight.
    CompletableFuture<Void> relinquishGrants();
  }
}
