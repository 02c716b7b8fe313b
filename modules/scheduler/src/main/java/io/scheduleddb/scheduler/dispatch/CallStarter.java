package io.scheduleddb.scheduler.dispatch;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.Courier;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.scheduler.coordination.InFlightAttempt;
import io.scheduleddb.scheduler.coordination.WebhookIds;
import io.scheduleddb.scheduler.leader.LeaderContext;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The last stage of a due entry: builds its call and passes it to the courier. The result returns
/// through a [CourierCallback].

public record CallStarter(
    LeaderContext context, Courier courier, Tracing tracing, InstantSource clock) {
  /// Starts a call that [JobLocks#start] has allowed.
  ///
  /// @param trace the span of the grant, or null if it has none
  void start(InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Tracing.Sending sending = tracing.sending(flight.job(), flight.entry(), flight.fence(), trace);
    Courier.Ongoing call =
        courier.deliver(
            delivery(flight, grant, sending.context()),
            new CourierCallback(flight, sending, context.fence(), context.inbox(), clock));
    context.jobLocks().calls().handle(flight.entry(), call);
  }

  /// Builds the delivery.
  private static Courier.Delivery delivery(
      InFlightAttempt flight, Grant grant, @Nullable TraceContext trace) {
    Job job = flight.job();
    SlotEntry entry = flight.entry();
    return new Courier.Delivery(
        job.id(),
        job.spec().schedule().recurring(),
        (Target.Http) job.spec().target(),
        entry.due(),
        entry.attempt(),
        WebhookIds.of(job.id(), entry.due()),
        flight.fence(),
        trace,
        job.spec().placement().queue(),
        List.of(),
        flight.reportsSending() ? List.of() : grant.owners(),
        false);
  }
}
