package io.scheduleddb.api.telemetry;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Port for exporting traces. Each method starts a span and returns a handle that ends it. A span
/// that never ends is never exported. All methods are quick and thread-safe, and never throw or
/// block.
///
/// Tracing costs nothing when it is disabled: [#NONE] returns a single no-op object, and callers
/// pass only values that they already have, so nothing is allocated.
public interface Tracing extends AutoCloseable {
  /// The span of the request that this thread is serving; unbound if there is none.
  ScopedValue<TraceContext> REQUEST = ScopedValue.newInstance();

  /// Overrides [#REQUEST] as the context of the jobs that this thread creates; empty for none.
  ScopedValue<Optional<TraceContext>> CREATOR = ScopedValue.newInstance();

  /// Exports nothing.
  Tracing NONE = NoTracing.NOTHING;

  /// A request that isn't traced.
  Request UNTRACED = NoTracing.NOTHING;

  /// Returns whether tracing is enabled.
  boolean isOn();

  /// Starts the span of a client's request.
  ///
  /// @param route the path template
  /// @param caller the caller's span; null if it sent none
  Request request(
      String method, String route, String path, boolean tls, @Nullable TraceContext caller);

  /// Starts the span that covers logging and applying a command. The span is recorded only if it is
  /// part of a traced [#REQUEST].
  Proposal proposal(Command command);

  /// Starts the span of the leader's request for a slot grant.
  Granting granting(long slot, long epoch);

  /// Starts the span of an attempt.
  ///
  /// @param fence the call's `Scheduled-Fence`
  /// @param granting the span of the slot's grant; null if that wasn't traced
  /// @param trigger the span of the request that triggered or rescheduled the execution, or null
  Sending sending(
      Job job,
      SlotEntry entry,
      long fence,
      @Nullable TraceContext granting,
      @Nullable TraceContext trigger);

  /// Returns the trace of an attempt, or null if tracing is disabled.
  ///
  /// @param trigger as in [#sending]
  @Nullable AttemptTrace attempt(Job job, Instant due, int attempt, @Nullable TraceContext trigger);

  /// Flushes pending spans, waiting at most two seconds.
  @Override
  void close();

  /// The span of a client's request.
  interface Request {
    /// Returns the span's context, or null if there is no span.
    @Nullable TraceContext context();

    void responded(int status);

    /// Ends the span of a request that got no response.
    void broken(Throwable why);
  }

  /// The span of a command that is being logged and applied.
  interface Proposal {
    /// Records that the command was forwarded to the leader.
    void sentTo(String node);

    /// Records that this node has applied the command.
    ///
    /// @param took the duration of the transaction that included it
    void applied(LogPosition position, Duration took);

    /// Ends the span.
    ///
    /// @param failure the error, or null if the command got a reply
    void ended(@Nullable Throwable failure);
  }

  /// The span of a request for a slot grant.
  interface Granting {
    /// Returns the span's context, or null if there is no span.
    @Nullable TraceContext context();

    void granted(Grant grant);
  }

  /// The span of an attempt in flight.
  interface Sending {
    /// Returns the context to send to the receiver, or null.
    @Nullable TraceContext context();

    void ended(Attempt.Result result);

    /// Ends the span because contact with the node assigned to the call was lost.
    void lost(String node);
  }
}
