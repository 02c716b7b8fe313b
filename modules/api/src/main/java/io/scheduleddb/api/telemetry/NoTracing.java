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
import org.jspecify.annotations.Nullable;

/// A no-op [Tracing], which also serves as every span.
enum NoTracing
    implements Tracing, Tracing.Request, Tracing.Proposal, Tracing.Granting, Tracing.Sending {
  NOTHING;

  @Override
  public boolean isOn() {
    return false;
  }

  @Override
  public Request request(
      String method, String route, String path, boolean tls, @Nullable TraceContext caller) {
    return this;
  }

  @Override
  public Proposal proposal(Command command) {
    return this;
  }

  @Override
  public Granting granting(long slot, long epoch) {
    return this;
  }

  @Override
  public @Nullable AttemptTrace attempt(
      Job job, Instant due, int attempt, @Nullable TraceContext trigger) {
    return null;
  }

  @Override
  public Sending sending(
      Job job,
      SlotEntry entry,
      long fence,
      @Nullable TraceContext granting,
      @Nullable TraceContext trigger) {
    return this;
  }

  @Override
  public @Nullable TraceContext context() {
    return null;
  }

  @Override
  public void responded(int status) {}

  @Override
  public void broken(Throwable why) {}

  @Override
  public void sentTo(String node) {}

  @Override
  public void applied(LogPosition position, Duration took) {}

  @Override
  public void ended(@Nullable Throwable failure) {}

  @Override
  public void granted(Grant grant) {}

  @Override
  public void ended(Attempt.Result result) {}

  @Override
  public void lost(String node) {}

  @Override
  public void close() {}
}
