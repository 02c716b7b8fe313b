package io.scheduleddb.api.delivery;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Port: makes calls.
public interface Courier extends AutoCloseable {

  /// Makes one call and reports what came of it, once, on a thread of its own. Returns at once;
  /// never throws. The whole call, from connecting to the end of the response, takes no longer than
  /// the target's timeout. How many run at once is the caller's to bound.
  Ongoing deliver(Delivery delivery, Caller caller);

  /// Why no call to `url` will be made, which continues a sentence about it; null when calls are
  /// made, or when that can't be told yet. May block for a moment.
  default @Nullable String objection(String url) {
    return null;
  }

  /// Returns whether this node can make the calls of `job` at present. If it can't, the fault is
  /// the node's, and the call must wait rather than use up an attempt.
  default boolean canDeliver(Job job) {
    return true;
  }

  /// Ends what still runs after `patience`; each such call reports `CANCELLED`. Returns when all
  /// have reported.
  void drain(Duration patience);

  @Override
  void close();

  /// A call that was handed in.
  @FunctionalInterface
  interface Ongoing {
    /// Breaks the call off: it reports `CANCELLED`, soon, unless it has ended. The receiver may
    /// have got it all the same. Any thread; doesn't wait.
    void abort();
  }

  /// Whoever wants a call made. Called on the courier's threads; must be quick.
  @FunctionalInterface
  interface Caller {
    /// The call was made, or tried.
    void ended(Attempt.Result result);

    /// Whether the call may still be made. Asked once, when the connection stands, right before the
    /// first byte of the request is written. After a no nothing is written, and [#withheld] follows
    /// in place of [#ended].
    default boolean mayStart() {
      return true;
    }

    /// The call wasn't made: no byte of the request has left.
    default void withheld() {}

    /// As [#ended], of a call that another node made, or tried to.
    ///
    /// @param node its name
    /// @param sent whether a byte of the request may have left
    default void endedElsewhere(Attempt.Result result, String node, boolean sent) {
      ended(result);
    }

    /// Another node was to make the call, and isn't heard of any more: nobody knows whether it did.
    ///
    /// @param node its name
    default void lost(String node) {}
  }

  /// One call to make.
  ///
  /// @param due the due instant of the occurrence
  /// @param webhookId the stable id of the occurrence
  /// @param fence the leader's log index when it started the call
  /// @param trace what the receiver is told of the trace; null: nothing
  /// @param queue the name of the job's queue; null: it is in none
  /// @param signing the secrets that sign the call
  /// @param others the names of other nodes that may make it
  /// @param confidential whether there are secrets in it
  record Delivery(
      JobId job,
      boolean recurring,
      Target target,
      Instant due,
      int attempt,
      String webhookId,
      long fence,
      @Nullable TraceContext trace,
      @Nullable String queue,
      List<String> signing,
      List<String> others,
      boolean confidential) {
    public Delivery {
      signing = List.copyOf(signing);
      others = List.copyOf(others);
    }

    /// One in no queue, which no secret signs, and no other node makes.
    public Delivery(
        JobId job,
        boolean recurring,
        Target target,
        Instant due,
        int attempt,
        String webhookId,
        long fence,
        @Nullable TraceContext trace) {
      this(
          job, recurring, target, due, attempt, webhookId, fence, trace, null, List.of(), List.of(),
          false);
    }

    /// The same call with secrets in it: in its target, and those that sign it.
    public Delivery with(Target other, List<String> secrets) {
      return new Delivery(
          job, recurring, other, due, attempt, webhookId, fence, trace, queue, secrets, others,
          true);
    }
  }
}
