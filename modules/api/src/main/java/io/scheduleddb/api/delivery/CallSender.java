package io.scheduleddb.api.delivery;

import io.scheduleddb.api.LeaseTokenMask;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port for making HTTP calls to receivers.
public interface CallSender extends AutoCloseable {

  /// Starts a call and returns immediately. Never throws. The result is reported exactly once, on
  /// another thread. The target's timeout limits the whole call, from connecting to the end of the
  /// response. The caller is responsible for limiting concurrency.
  Ongoing deliver(Delivery delivery, Caller caller);

  /// Returns the reason why `url` can't be called, phrased without a subject so that it can follow
  /// a field name. Returns null if the URL can be called, or if the answer isn't known yet. May
  /// block briefly.
  default @Nullable String rejectionReason(String url) {
    return null;
  }

  /// Returns whether this node is currently able to make the calls of `job`. If it isn't, the
  /// problem lies with the node and not with the job, so the call must wait instead of using up an
  /// attempt.
  default boolean canDeliver(Job job) {
    return true;
  }

  /// Waits up to `gracePeriod` for the calls in flight, then aborts the rest, which report
  /// `CANCELLED`. Returns when every call has reported its result.
  void drain(Duration gracePeriod);

  @Override
  void close();

  /// A handle to a call in flight.
  @FunctionalInterface
  interface Ongoing {
    /// Aborts the call, which soon reports `CANCELLED` unless it has already ended. The receiver
    /// may still have received the request. Thread-safe and non-blocking.
    void abort();
  }

  /// Callbacks for a call. They run on the call sender's threads and must return quickly.
  @FunctionalInterface
  interface Caller {
    /// Reports the result of the call, whether or not it succeeded.
    void ended(Attempt.Result result);

    /// Returns whether the call may still be made. Called once, after connecting and immediately
    /// before the first byte of the request is written. If it returns false, nothing is written and
    /// [#withheld] is called instead of [#ended].
    default boolean mayStart() {
      return true;
    }

    /// Reports that the call was not made: no byte of the request was sent.
    default void withheld() {}

    /// Like [#ended], for a call that another node attempted.
    ///
    /// @param node the name of that node
    /// @param sent whether any byte of the request may have been sent
    default void endedElsewhere(Attempt.Result result, String node, boolean sent) {
      ended(result);
    }

    /// Reports that contact with the node assigned to the call was lost, so it is unknown whether
    /// the call was made.
    ///
    /// @param node the name of that node
    default void lost(String node) {}
  }

  /// What the receiver of a job with `completion: callback` needs to report its result.
  ///
  /// @param url the address of the lease. It ends with the token, so it must not be logged
  /// @param checkpoint the JSON text that an earlier attempt saved last, or null
  record Callback(String url, @Nullable String checkpoint) {
    @Override
    public String toString() {
      return LeaseTokenMask.mask(url);
    }
  }

  /// A call to make.
  ///
  /// @param due the scheduled time of the execution
  /// @param executionId the stable ID of the execution
  /// @param fence the leader's log index when it started the call
  /// @param trace the trace context to send to the receiver, or null
  /// @param queue the name of the job's queue, or null
  /// @param signing the secrets that sign the call
  /// @param others the names of other nodes that may make the call
  /// @param confidential whether the call contains secrets
  /// @param callback null unless a 202 response opens a lease
  /// @param after the JSON array of the job's predecessors for the envelope, or null if it has none
  /// @param movedFrom the time that `exclude_policy` has moved to `due`, or null
  record Delivery(
      JobId job,
      boolean recurring,
      Target.Http target,
      Instant due,
      int attempt,
      String executionId,
      long fence,
      @Nullable TraceContext trace,
      @Nullable String queue,
      List<String> signing,
      List<String> others,
      boolean confidential,
      @Nullable Callback callback,
      @Nullable String after,
      @Nullable Instant movedFrom) {
    public Delivery {
      signing = List.copyOf(signing);
      others = List.copyOf(others);
    }

    /// Creates a call whose scheduled time wasn't moved.
    public Delivery(
        JobId job,
        boolean recurring,
        Target.Http target,
        Instant due,
        int attempt,
        String executionId,
        long fence,
        @Nullable TraceContext trace,
        @Nullable String queue,
        List<String> signing,
        List<String> others,
        boolean confidential,
        @Nullable Callback callback,
        @Nullable String after) {
      this(
          job,
          recurring,
          target,
          due,
          attempt,
          executionId,
          fence,
          trace,
          queue,
          signing,
          others,
          confidential,
          callback,
          after,
          null);
    }

    /// Creates a local call with no queue and no signing secrets.
    public Delivery(
        JobId job,
        boolean recurring,
        Target.Http target,
        Instant due,
        int attempt,
        String executionId,
        long fence,
        @Nullable TraceContext trace) {
      this(
          job,
          recurring,
          target,
          due,
          attempt,
          executionId,
          fence,
          trace,
          null,
          List.of(),
          List.of(),
          false,
          null,
          null);
    }

    /// Returns a copy with a different target.
    public Delivery with(Target.Http other) {
      return new Delivery(
          job,
          recurring,
          other,
          due,
          attempt,
          executionId,
          fence,
          trace,
          queue,
          signing,
          others,
          confidential,
          callback,
          after,
          movedFrom);
    }

    /// Returns a copy that is marked as confidential. `other` is the target with its secrets
    /// resolved, and `secrets` are the signing secrets.
    public Delivery with(Target.Http other, List<String> secrets) {
      return new Delivery(
          job,
          recurring,
          other,
          due,
          attempt,
          executionId,
          fence,
          trace,
          queue,
          secrets,
          others,
          true,
          callback,
          after,
          movedFrom);
    }
  }
}
