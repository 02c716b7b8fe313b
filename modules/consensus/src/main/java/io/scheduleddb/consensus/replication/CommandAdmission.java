package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Whether the leader takes a command at present. Quick; any thread.
public final class CommandAdmission {
  private final FormatNegotiation formats;
  private final Capacity capacity;
  private final Supplier<@Nullable String> holdsBack;

  /// @param capacity of all voters: none may run out of disk by new data
  /// @param holdsBack why clients' commands must wait although this node leads; null when they
  ///   needn't
  public CommandAdmission(
      FormatNegotiation formats, Capacity capacity, Supplier<@Nullable String> holdsBack) {
    this.formats = formats;
    this.capacity = capacity;
    this.holdsBack = holdsBack;
  }

  /// Why it doesn't; null when it does.
  ///
  /// @param format that of the entry which the command is to be in
  /// @param machine determines whether the command needs disk space
  @Nullable Problem objection(Command command, int format, StateMachine machine) {
    Problem unread = formats.objection(command, format);
    if (unread != null) {
      return unread;
    }
    String shortage = storesData(command) ? capacity.shortage() : null;
    if (shortage != null && machine.grows(command)) {
      return Problem.of(Problem.Kind.CAPACITY, shortage);
    }
    String held = command.isClients() ? holdsBack.get() : null;
    return held == null ? null : Problem.of(Problem.Kind.UNAVAILABLE, held);
  }

  private static boolean storesData(Command command) {
    return switch (command) {
      case Command.CreateJob _,
          Command.CreateJobs _,
          Command.ReplaceJob _,
          Command.BackfillJob _,
          Command.PutCalendar _,
          Command.PutSecret _,
          Command.PutQueue _,
          Command.CreateKey _ ->
          true;
      case Command.Conditional conditional -> storesData(conditional.command());
      case Command.Reckoned reckoned -> storesData(reckoned.command());
      case Command.Audited audited -> storesData(audited.command());
      default -> false;
    };
  }
}
