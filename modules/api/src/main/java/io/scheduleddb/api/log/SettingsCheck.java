package io.scheduleddb.api.log;

import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/// Has the leader confirm that a request was authorized and validated against current settings.
///
/// A node may not yet have applied a change that another node has acknowledged, such as the
/// deletion of an API key. A linearizable read rules that out, but costs a round trip before each
/// write. Instead, the write's command can name the log index up to which its node had applied the
/// log. The leader refuses to log the command if settings have changed after that index.
///
/// One instance belongs to one request. Thread-safe.
public final class SettingsCheck {
  private static final ScopedValue<SettingsCheck> CURRENT = ScopedValue.newInstance();
  private static final SettingsCheck UNNEEDED = new SettingsCheck(0);

  static {
    UNNEEDED.hasPassed = true;
  }

  private final long index;
  private volatile boolean hasPassed;

  /// @param index the applied index, from before the request reads any setting
  public SettingsCheck(long index) {
    this.index = index;
  }

  /// Returns the check of this thread's request, or one that has passed if it has none.
  public static SettingsCheck current() {
    return CURRENT.orElse(UNNEEDED);
  }

  /// Returns whether a command can change how a later request is authorized or validated.
  public static boolean changesSettings(Command command) {
    Command inner = command.unwrapped();
    return (inner instanceof CredentialCommand && !(inner instanceof CredentialCommand.NoteKeyUse))
        || inner instanceof NamespaceCommand
        || (inner instanceof QueueCommand && inner.isFromClient())
        || inner instanceof CalendarCommand.PutCalendar
        || inner instanceof CalendarCommand.DeleteCalendar
        || inner instanceof NotificationCommand.SetDefaultNotifications;
  }

  /// Runs `request` with this as the [#current] check.
  public <T> T during(ScopedValue.CallableOp<T, RuntimeException> request) {
    return ScopedValue.where(CURRENT, this).call(request);
  }

  /// Passes `command` to `log`, with the index unless the check has already passed.
  public CompletableFuture<Reply> submit(
      Command command, Function<Command, CompletableFuture<Reply>> log) {
    return hasPassed
        ? log.apply(command)
        : log.apply(Envelope.settingsChecked(index, command))
            .whenComplete((_, failure) -> {
              if (failure == null) {
                hasPassed = true;
              }
            });
  }

  /// Returns whether one of the request's commands has been applied, even if with a refusal.
  public boolean hasPassed() {
    return hasPassed;
  }
}
