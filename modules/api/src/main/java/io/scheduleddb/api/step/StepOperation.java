package io.scheduleddb.api.step;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.dependency.OutcomeSignal;
import io.scheduleddb.api.job.Outcome;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Work on the children or steps of an execution that may not fit into one log entry. It is stored
/// until it has finished, and so continues under any leader.
///
/// Operations are stored as [OutcomeSignal]s, and take turns with the signals for dependent jobs.
/// That encoding is a storage format: a negative `graph` holds the kind and group, and the result
/// of a placeholder outcome holds the [Scope].
///
/// @param index the log index at which it was last stored. The lowest continues first
/// @param cursor the number of the last child that it has visited; 0 at first
public record StepOperation(Key key, Scope scope, long index, long cursor) {
  /// What an operation does.
  public enum Kind {
    DELETE_OBSOLETE_STEPS(-1),
    REDELIVER_CHILDREN(-2),
    CANCEL_CHILDREN(-3),
    /// Finds out whether a group with the default timeout is stuck.
    CHECK_GROUP(-1_000_000),
    /// Applies the execution's pause, key and restarts to its descendants.
    UPDATE_CHILDREN(-2_000_000),
    /// Ends the children that follow a job which holds their unique key. It belongs to that job,
    /// and to none of its executions.
    END_FOLLOWERS(-3_000_000);

    private final long graph;

    Kind(long graph) {
      this.graph = graph;
    }
  }

  /// Identifies an operation. An execution has at most one of each kind, and a further cancellation
  /// and check for each group.
  ///
  /// @param group the number of the group that it is limited to, and otherwise 0
  public record Key(Kind kind, long job, Instant due, long group) {
    /// Returns a signal with this identity and no content.
    public OutcomeSignal asSignal() {
      return new OutcomeSignal(kind.graph - group, due, job, 0, 0, null);
    }
  }

  /// The children that an operation applies to.
  ///
  /// @param parent the execution's `execution_id`
  /// @param groups the names of the groups, or none for all children. Only a redelivery has several
  /// @param beganAt the log index at which it began. A child that was opened later isn't affected
  public record Scope(String parent, long generation, List<String> groups, long beganAt) {
    /// Includes the children from before a restart.
    public static final long ALL_GENERATIONS = -1;

    public Scope {
      groups = List.copyOf(groups);
    }

    /// Returns the group of a cancellation or check, or null if it applies to all children.
    public @Nullable String group() {
      return groups.isEmpty() ? null : groups.getFirst();
    }
  }

  /// Returns the operation that a signal encodes, or null if the signal is for dependent jobs.
  public static @Nullable StepOperation of(OutcomeSignal signal) {
    if (signal.graph() >= 0) {
      return null;
    }
    Kind kind =
        Stream.of(Kind.values()).filter(each -> each.graph >= signal.graph()).toList().getLast();
    String text = Objects.requireNonNull(Objects.requireNonNull(signal.ending()).result());
    ProtoFields in = new ProtoReader(Base64.getDecoder().decode(text)).fields();
    return new StepOperation(
        new Key(kind, signal.job(), signal.due(), kind.graph - signal.graph()),
        new Scope(in.text(1), in.number(2), in.all(3, ProtoReader::text), in.number(4)),
        signal.index(),
        signal.cursor());
  }

  /// Returns the signal that encodes this operation.
  public OutcomeSignal asSignal() {
    ProtoWriter out = new ProtoWriter();
    out.text(1, scope.parent);
    out.number(2, scope.generation);
    scope.groups.forEach(group -> out.maybeText(3, group));
    out.number(4, scope.beganAt);
    String text = Base64.getEncoder().withoutPadding().encodeToString(out.toBytes());
    return new OutcomeSignal(
        key.asSignal().graph(),
        key.due,
        key.job,
        index,
        cursor,
        new OutcomeSignal.Ending(Outcome.CANCELLED, text, SlotEntry.Origin.SCHEDULED, false));
  }

  /// Returns whether it applies to the descendant with this link.
  public boolean covers(ParentLink link) {
    return link.openedAt() <= scope.beganAt && link.lineage().stream().anyMatch(this::isFor);
  }

  private boolean isFor(ParentLink.Ancestor ancestor) {
    return ancestor.job() == key.job
        && (scope.generation == Scope.ALL_GENERATIONS
            ? ancestor.due().equals(key.due)
            : ancestor.generation() == scope.generation)
        && (scope.groups.isEmpty() || scope.groups.contains(ancestor.group()));
  }
}
