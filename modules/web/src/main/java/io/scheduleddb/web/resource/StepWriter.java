package io.scheduleddb.web.resource;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StoredStep;
import org.jspecify.annotations.Nullable;

/// Writes steps, children and parents as JSON.
public final class StepWriter {
  private StepWriter() {}

  /// Writes the members `steps` and `restarts`.
  public static void write(StepList list, JsonBuffer out) {
    out.name("steps").open('[');
    list.steps().forEach(step -> write(step, list.values().get(step.name()), out));
    out.close(']').name("restarts").number(list.restarts());
  }

  private static void write(StoredStep step, @Nullable String value, JsonBuffer out) {
    out.open('{').name("name").text(step.name()).name("kind").text(step.kind().text());
    out.name("done").bool(step.isDone()).name("attempt").number(step.attempt());
    out.name("started_at").instant(step.startedAt());
    out.maybeInstant("ended_at", step.endedAt());
    out.maybeInstant("until", step.until());
    if (value != null) {
      out.name("result").raw(value);
    }
    if (step.kind() == StoredStep.Kind.CHILDREN) {
      ChildCounts counts = step.group().counts();
      out.name("sealed")
          .bool(step.group().sealed())
          .name("timed_out")
          .bool(step.group().timedOut());
      out.name("total").number(counts.total()).name("open").number(counts.open());
      for (Outcome outcome : Outcome.values()) {
        out.name(outcome.text()).number(counts.of(outcome));
      }
    }
    out.close('}');
  }

  public static void write(ChildResult child, JsonBuffer out) {
    out.open('{').name("key").text(child.key()).name("job_id").text(child.id().name());
    if (child.outcome() != null) {
      out.name("outcome").text(child.outcome().text());
    }
    AttemptOutput.writeResult(child.result(), out);
    out.close('}');
  }

  /// Writes the member `parent`.
  public static void write(ParentLink parent, String webhookId, JsonBuffer out) {
    out.name("parent").open('{').name("job_id").text(parent.id().name());
    out.name("webhook_id").text(webhookId).name("scheduled_at").instant(parent.due());
    out.name("group").text(parent.group()).name("key").text(parent.key()).close('}');
  }
}
