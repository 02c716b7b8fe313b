package io.scheduleddb.api.log;

import org.jspecify.annotations.Nullable;

/// A command in the replicated log. The proposer computes everything that depends on a clock, a
/// random source or time zone rules, so applying a command is deterministic.
///
/// Each feature has one file with its commands and their [CommandType]s. The methods here return
/// the properties that the type declares.
public sealed interface Command
    permits Envelope,
        JobCommand,
        PauseCommand,
        ManualRunCommand,
        SlotCommand,
        ExecutionCommand,
        QueueCommand,
        LeaseCommand,
        DependencyCommand,
        CalendarCommand,
        NamespaceCommand,
        CredentialCommand,
        NotificationCommand,
        IncidentCommand,
        HistoryCommand {
  /// The maximum encoded size of a command. A command shares a log entry with up to 1 MB of other
  /// commands, and an entry must stay below 4 MB.
  int MAX_BYTES = (3 << 20) - (64 << 10);

  /// Returns the command inside if this is an [Envelope], and otherwise this command.
  default Command unwrapped() {
    return this;
  }

  /// Returns whether a client is waiting for this command.
  default boolean isFromClient() {
    return unwrapped() instanceof ClientCommand;
  }

  /// Returns whether the command gets an audit record if its request is audited.
  default boolean isAudited() {
    return CommandTypes.of(this).audited();
  }

  /// Returns the name of the resource that the command affects, or null if there is no single one.
  default @Nullable String auditSubject() {
    return CommandTypes.of(this).auditSubject().apply(unwrapped());
  }

  /// Returns the lock that the leader holds until the command is applied, or null.
  default @Nullable CommandLock lock() {
    return CommandTypes.of(this).lock().apply(unwrapped());
  }

  /// Returns the command with the leader's attempts in flight filled in.
  default Command withInFlight(InFlightView calls) {
    return CommandTypes.of(this).withInFlight().apply(this, calls);
  }

  /// Returns an estimate of the memory that the command uses while it waits, in bytes.
  default int weight() {
    return CommandWeight.BASE + CommandTypes.of(this).weight().applyAsInt(unwrapped());
  }

  /// Returns the number of the job whose next due time the command sets. Returns null if there is
  /// none, or if the reply names the job.
  default @Nullable Long advancedJob() {
    return CommandTypes.of(this).advancedJob().apply(unwrapped());
  }
}
