package io.scheduleddb.web.resource;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.ChildResult;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StepList;
import io.scheduleddb.api.step.StepNames;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.web.http.ExecutionIds;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Writes steps, children and parents as JSON.
public final class StepWriter {
  private StepWriter() {}

  /// Writes the members `steps` and `restarts`, and those that only a lease has.
  public static void write(StepList list, JsonBuffer out) {
    writeSteps(list, out);
    out.name("restarts").number(list.restarts());
    if (list.lastOrder() != null) {
      out.name("last_order").number(list.lastOrder());
    }
    if (list.replay() != null) {
      out.name("marks").open('[');
      list.replay().marks().forEach(out::text);
      out.close(']').maybeText("failed_step", list.replay().failedStep());
    }
  }

  /// Writes the members of a response that a report's `after` asks for.
  public static void writeChanges(
      @Nullable StepList ended, @Nullable Boolean isBudgetReset, JsonBuffer out) {
    writeSteps(ended, out);
    if (isBudgetReset != null) {
      out.name("budget_reset").bool(isBudgetReset);
    }
  }

  private static void writeSteps(@Nullable StepList list, JsonBuffer out) {
    if (list != null) {
      out.name("steps").open('[');
      list.steps().forEach(step -> write(step, list, out));
      out.close(']');
    }
  }

  private static void writeName(String member, String name, JsonBuffer out) {
    out.name(member).text(StepNames.plain(name));
    if (StepNames.use(name) > 1) {
      out.name("use").number(StepNames.use(name));
    }
  }

  private static void write(StoredStep step, StepList list, JsonBuffer out) {
    writeName("name", step.name(), out.open('{'));
    out.name("kind").text(step.kind().text());
    out.name("done").bool(step.isDone()).name("attempt").number(step.attempt());
    if (step.isDone()) {
      out.name("order").number(step.order());
    }
    out.name("started_at").instant(step.startedAt());
    out.maybeInstant("ended_at", step.endedAt());
    out.maybeInstant("until", step.until());
    String value = list.values().get(step.name());
    if (value != null) {
      out.name("result").raw(value);
    }
    if (step.kind() == StoredStep.Kind.EVENT) {
      out.name("timed_out").bool(step.isExpiredEvent());
    }
    List<ChildResult> failures = list.failures().get(step.name());
    if (failures != null) {
      out.name("failures").open('[');
      failures.forEach(child -> write(child, out));
      out.close(']');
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
    out.maybeText("error", child.error());
    AttemptOutput.writeResult(child.result(), out);
    out.close('}');
  }

  /// Writes the member `parent`.
  public static void write(ParentLink parent, String executionId, JsonBuffer out) {
    out.name("parent").open('{').name("job_id").text(parent.id().name());
    ExecutionIds.write(executionId, out).name("scheduled_at").instant(parent.due());
    writeName("group", parent.group(), out);
    out.name("key").text(parent.key()).close('}');
  }

  /// Writes the members that place a listed execution among the children of its parent.
  public static void writeChild(ParentLink parent, JsonBuffer out) {
    out.name("child_key")
        .text(parent.key())
        .name("child_group")
        .text(StepNames.plain(parent.group()));
    if (StepNames.use(parent.group()) > 1) {
      out.name("child_group_use").number(StepNames.use(parent.group()));
    }
  }
}
