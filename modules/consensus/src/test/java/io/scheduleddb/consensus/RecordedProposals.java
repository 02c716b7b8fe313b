package io.scheduleddb.consensus;

import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.telemetry.AttemptTrace;
import io.scheduleddb.api.telemetry.Tracing;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/// Records the trace events of proposals.
public final class RecordedProposals implements Tracing, Tracing.Proposal {
  private final List<String> all = new CopyOnWriteArrayList<>();

  public List<String> all() {
    return all;
  }

  @Override
  public boolean isOn() {
    return true;
  }

  @Override
  public Proposal proposal(Command command) {
    return this;
  }

  @Override
  public void sentTo(String node) {
    all.add("sent to " + node);
  }

  @Override
  public void applied(LogPosition position, Duration took) {
    all.add("applied " + position + " " + took);
  }

  @Override
  public void ended(@Nullable Throwable failure) {
    all.add("ended " + failure);
  }

  @Override
  public Request request(
      String method, String route, String path, boolean tls, @Nullable TraceContext caller) {
    return NONE.request(method, route, path, tls, caller);
  }

  @Override
  public Granting granting(long slot, long epoch) {
    return NONE.granting(slot, epoch);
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
    return NONE.sending(job, entry, fence, granting, trigger);
  }

  @Override
  public void close() {}
}
