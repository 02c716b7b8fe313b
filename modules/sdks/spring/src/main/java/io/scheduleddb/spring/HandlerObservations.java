package io.scheduleddb.spring;

import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.ReceiverContext;
import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.client.transaction.ThreadContext;
import io.scheduleddb.client.transaction.ThreadContexts;

/** Runs each attempt in a Micrometer observation, which continues the trace of its job. */
final class HandlerObservations implements HandlerInterceptor, ThreadContext {
  private final ObservationRegistry registry;

  HandlerObservations(ObservationRegistry registry) {
    this.registry = registry;
  }

  @Override
  public void intercept(JobContext job, WorkHandler next) throws Exception {
    if (registry.isNoop()) {
      next.handle(job);
      return;
    }
    Observation observation =
        Observation.createNotStarted("scheduled.db.attempt", () -> contextOf(job), registry)
            .contextualName("job " + job.handler())
            .lowCardinalityKeyValue("handler", job.handler())
            .lowCardinalityKeyValue("outcome", "unknown")
            .highCardinalityKeyValue("job.id", job.jobId())
            .highCardinalityKeyValue("job.execution", job.executionId())
            .highCardinalityKeyValue("job.attempt", Integer.toString(job.attempt()));
    observation.observeChecked(() -> {
      boolean hasReturned = false;
      Runnable unregister = ThreadContexts.add(this);
      try {
        next.handle(job);
        hasReturned = true;
      } finally {
        unregister.run();
        observation.lowCardinalityKeyValue("outcome", HandlerOutcome.of(job, hasReturned).tag());
      }
    });
  }

  private static ReceiverContext<JobContext> contextOf(JobContext job) {
    ReceiverContext<JobContext> context =
        new ReceiverContext<>((carrier, key) ->
            key.equals("traceparent") ? carrier.traceparent().orElse(null) : null);
    context.setCarrier(job);
    return context;
  }

  @Override
  public Captured capture() {
    Observation current = registry.getCurrentObservation();
    return () -> current == null ? () -> {} : current.openScope()::close;
  }
}
