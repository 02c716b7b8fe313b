package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.delivery.Attempt;
import io.scheduleddb.api.delivery.CallPreview;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.delivery.ExecutionState;
import io.scheduleddb.api.delivery.NotificationMask;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.api.service.ExecutionService.AttemptRequest;
import io.scheduleddb.api.service.ExecutionService.Snapshot;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.store.PastSpecStore;
import io.scheduleddb.scheduler.coordination.ExecutionIdFactory;
import io.scheduleddb.scheduler.coordination.ExecutionInputs;
import io.scheduleddb.scheduler.policy.MovedFrom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Rebuilds the request of an attempt from the spec that its job had at the time.
record AttemptRequests(JobStore.Reader reader, InstantSource clock, KeyBinding caller) {
  private static final long NO_FENCE = -1;

  /// Implements [io.scheduleddb.api.service.ExecutionService#request].
  @Nullable AttemptRequest of(Snapshot snapshot, int number) {
    for (Attempt attempt : snapshot.execution().attempts().reversed()) {
      if (number == 0 || attempt.number() == number) {
        return recorded(snapshot, attempt);
      }
    }
    SlotEntry next = snapshot.open() == null ? null : snapshot.open().entry();
    return next != null && (number == 0 || next.attempt() == number) ? upcoming(next) : null;
  }

  private @Nullable AttemptRequest recorded(Snapshot snapshot, Attempt attempt) {
    PastSpecStore.Used used = reader.pastSpecs().usedBy(snapshot.job(), attempt.fence());
    if (used == null || !(shown(used.spec()) instanceof Target.Http target)) {
      return null;
    }
    Instant due = snapshot.execution().due();
    ShownInputs inputs = new ShownInputs(reader, snapshot.job(), used.spec(), due, caller);
    CallSender.Delivery delivery =
        delivery(
            used.spec(),
            target,
            inputs.inputs(),
            due,
            snapshot.execution().origin(),
            attempt.number(),
            attempt.fence());
    CallPreview call = CallPreview.of(delivery, attempt.result().startedAt());
    boolean certain = used.certain() && inputs.isUnchangedSince(attempt.result().startedAt());
    return new AttemptRequest(attempt.number(), true, call, used.replaced(), certain);
  }

  private @Nullable AttemptRequest upcoming(SlotEntry entry) {
    Job job = reader.job(entry.job());
    if (job == null || !(shown(job.spec()) instanceof Target.Http target)) {
      return null;
    }
    Instant start =
        entry.state() instanceof ExecutionState.Timed(Instant at) ? at : clock.instant();
    ExecutionInputs inputs =
        new ShownInputs(reader, job.number(), job.spec(), entry.due(), caller).inputs();
    SlotEntry.Origin origin = entry.cause().origin();
    CallSender.Delivery delivery =
        delivery(job.spec(), target, inputs, entry.due(), origin, entry.attempt(), NO_FENCE);
    CallPreview call = CallPreview.of(delivery, start);
    return new AttemptRequest(entry.attempt(), false, call, false, true);
  }

  /// Returns the target without the credentials of a notification.
  private static Target shown(JobSpec spec) {
    return NotificationMask.of(spec).target();
  }

  static CallSender.Delivery delivery(
      JobSpec spec,
      Target.Http target,
      ExecutionInputs inputs,
      Instant due,
      SlotEntry.Origin origin,
      int attempt,
      long fence) {
    return new CallSender.Delivery(
        spec.id(),
        spec.schedule().recurring(),
        inputs.applyTo(target),
        due,
        attempt,
        ExecutionIdFactory.of(spec.id(), due),
        fence,
        null,
        spec.placement().queue(),
        List.of(),
        List.of(),
        false,
        target.lease() == null ? null : new CallSender.Callback(Target.Header.MASK, null),
        inputs.after(),
        MovedFrom.of(spec, due, origin));
  }
}
