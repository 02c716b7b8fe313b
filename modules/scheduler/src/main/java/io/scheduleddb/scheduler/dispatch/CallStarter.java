package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.coordination.ExecutionIdFactory;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.LeaseTokens;
import io.scheduleddb.scheduler.leader.LeaderContext;
import io.scheduleddb.scheduler.policy.MovedFrom;
import java.time.InstantSource;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// The last stage of a due entry: builds its call and passes it to the call sender. The result
/// returns through a [CallListener].

public record CallStarter(
    LeaderContext context, CallSender callSender, LeaseTokens leaseTokens, InstantSource clock) {

  /// Returns whether the key for lease tokens isn't in the log yet, and if so, submits one. That
  /// happens once in the life of a cluster.
  boolean lacksLeaseKey(SlotEntry entry) {
    return leaseTokens.forCall(entry) == null;
  }

  /// Starts a call that [JobLocks#start] has allowed.
  ///
  /// @param trace the span of the grant, or null if it has none
  void start(InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Tracing.Sending sending =
        context.traces().sending(flight.job(), flight.entry(), flight.fence(), trace);
    CallSender.Ongoing call =
        callSender.deliver(
            delivery(flight, grant, sending.context()),
            new CallListener(flight, sending, context.fence(), context.inbox(), clock));
    context.jobLocks().calls().handle(flight.entry(), call);
  }

  /// Builds the delivery.
  private CallSender.Delivery delivery(
      InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Job job = flight.job();
    SlotEntry entry = flight.entry();
    ExecutionInputs inputs =
        ExecutionInputs.of(
            context.reader(),
            job.number(),
            job.spec(),
            entry.due(),
            ExecutionInputs.mayBeTriggered(entry));
    return new CallSender.Delivery(
        job.id(),
        job.spec().schedule().recurring(),
        inputs.applyTo((Target.Http) job.spec().target()),
        entry.due(),
        entry.attempt(),
        ExecutionIdFactory.of(job.id(), entry.due()),
        flight.fence(),
        trace,
        job.spec().placement().queue(),
        List.of(),
        flight.reportsSending() ? List.of() : grant.owners(),
        false,
        job.spec().target().lease() == null ? null : callback(entry),
        inputs.after(),
        MovedFrom.of(job.spec(), entry.due(), entry.cause().origin()));
  }

  private CallSender.Callback callback(SlotEntry entry) {
    StoredLease previous = context.reader().leases().lease(entry.job(), entry.due());
    return new CallSender.Callback(
        context.options().apiUrl()
            + "/leases/"
            + Objects.requireNonNull(leaseTokens.forCall(entry)),
        previous == null ? null : previous.progress().checkpoint());
  }
}
