package io.scheduleddb.api.log;

import io.scheduleddb.api.Invariant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// The table of all command types.
final class CommandTypes {
  private static final Map<Class<?>, CommandType<?>> BY_KIND = new HashMap<>();
  private static final Map<Integer, CommandType<?>> BY_FIELD = new HashMap<>();

  static {
    add(JobCommand.Types.ALL);
    add(PauseCommand.Types.ALL);
    add(ManualRunCommand.Types.ALL);
    add(SlotCommand.Types.ALL);
    add(ExecutionCommand.Types.ALL);
    add(QueueCommand.Types.ALL);
    add(LeaseCommand.Types.ALL);
    add(DependencyCommand.Types.ALL);
    add(CalendarCommand.Types.ALL);
    add(NamespaceCommand.Types.ALL);
    add(CredentialCommand.Types.ALL);
    add(NotificationCommand.Types.ALL);
    add(IncidentCommand.Types.ALL);
    add(HistoryCommand.Types.ALL);
  }

  private CommandTypes() {}

  private static void add(List<CommandType.Builder<?>> feature) {
    for (CommandType.Builder<?> definition : feature) {
      CommandType<?> type = definition.build();
      boolean isFree =
          !CommandCodec.ENVELOPE_FIELDS.contains(type.field())
              && BY_FIELD.put(type.field(), type) == null;
      Invariant.check(isFree, "field number of a command already in use", type.field());
      BY_KIND.put(type.kind(), type);
    }
  }

  /// Returns the type of `command`, or of the command inside if it is an [Envelope].
  @SuppressWarnings("unchecked") // The table is keyed by the class that each type accepts.
  static CommandType<Command> of(Command command) {
    Class<?> kind = command.unwrapped().getClass();
    CommandType<?> type = BY_KIND.get(kind);
    if (type == null) {
      throw new IllegalStateException("no CommandType is defined for " + kind);
    }
    return (CommandType<Command>) type;
  }

  static @Nullable CommandType<?> withField(int field) {
    return BY_FIELD.get(field);
  }
}
