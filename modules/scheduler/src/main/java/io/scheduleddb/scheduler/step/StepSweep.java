package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StoredStep;
import java.time.Instant;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Work on the children or records of an execution that may not fit into one log entry. It is
/// stored as an [OutcomeSignal] with a negative `graph`, and so continues under any leader.
///
/// @param parent the execution's `webhook_id`
/// @param group the name of the group, or null for all children
/// @param index the log index at which it began. A child that was opened later isn't affected
public record StepSweep(
    Kind kind, String parent, long generation, @Nullable String group, long index) {
  /// What a sweep does. An execution has at most one of each kind, and one `CANCEL` per group.
  public enum Kind {
    DELETE_RECORDS(-1),
    REDELIVER(-2),
    CANCEL(-3);

    private final long graph;

    Kind(long graph) {
      this.graph = graph;
    }

    /// Returns a signal with the identity of an execution's sweep of this kind.
    public OutcomeSignal of(long job, Instant due, @Nullable StoredStep group) {
      return new OutcomeSignal(
          graph - (this == CANCEL && group != null ? group.number() : 0), due, job, 0, 0, null);
    }
  }

  /// Returns the sweep that a signal stands for, or null if it is for dependent jobs.
  public static @Nullable StepSweep of(OutcomeSignal signal) {
    if (signal.graph() >= 0) {
      return null;
    }
    ProtoFields in =
        StepCodec.decode(Objects.requireNonNull(Objects.requireNonNull(signal.ending()).result()));
    Kind kind =
        Stream.of(Kind.values())
            .filter(each -> each.graph == signal.graph())
            .findFirst()
            .orElse(Kind.CANCEL);
    return new StepSweep(kind, in.text(1), in.number(2), in.maybeText(3), in.number(4));
  }

  /// Returns the content of its signal.
  public OutcomeSignal.Ending encoded() {
    String text =
        StepCodec.encode(out -> {
          out.text(1, parent);
          out.number(2, generation);
          out.maybeText(3, group);
          out.number(4, index);
        });
    return new OutcomeSignal.Ending(Outcome.CANCELLED, text, SlotEntry.Origin.SCHEDULED, false);
  }

  /// Returns whether it applies to a child of its execution's job.
  public boolean covers(ParentLink link) {
    return link.generation() == generation
        && (group == null || group.equals(link.group()))
        && link.openedAt() <= index;
  }
}
