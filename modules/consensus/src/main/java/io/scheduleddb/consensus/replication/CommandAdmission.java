package io.scheduleddb.consensus.replication;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.StateMachine;
import io.scheduleddb.api.log.StorageDemand;
import io.scheduleddb.api.store.Capacity;
import io.scheduleddb.consensus.leadership.FormatNegotiation;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// Decides whether the leader currently accepts a command. Thread-safe and fast.
public final class CommandAdmission {
  private final FormatNegotiation formats;
  private final Capacity capacity;
  private final Supplier<@Nullable String> notReadyReason;

  /// @param capacity the capacity of the cluster
  /// @param notReadyReason returns why client commands must wait even though this node is the
  ///   leader, or null if they can proceed
  public CommandAdmission(
      FormatNegotiation formats, Capacity capacity, Supplier<@Nullable String> notReadyReason) {
    this.formats = formats;
    this.capacity = capacity;
    this.notReadyReason = notReadyReason;
  }

  /// Returns why the command is rejected, or null if it is accepted.
  ///
  /// @param format the format of the entry that would contain the command
  /// @param machine determines whether the command needs disk space
  @Nullable Problem rejectionReason(Command command, int format, StateMachine machine) {
    Problem unsupported = formats.rejectionReason(command, format);
    if (unsupported != null) {
      return unsupported;
    }
    String shortage = command.isFromClient() ? capacity.shortage() : null;
    if (shortage != null && isRefused(machine.demand(command), shortage)) {
      return Problem.of(Problem.Kind.CAPACITY, shortage);
    }
    String held = command.isFromClient() ? notReadyReason.get() : null;
    return held == null ? null : Problem.of(Problem.Kind.UNAVAILABLE, held);
  }

  private static boolean isRefused(StorageDemand demand, String shortage) {
    return switch (demand) {
      case NONE -> false;
      case RECORD -> Capacity.isFull(shortage);
      case DATA -> true;
    };
  }
}
