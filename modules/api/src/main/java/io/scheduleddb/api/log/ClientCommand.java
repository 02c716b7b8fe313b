package io.scheduleddb.api.log;

/// Marks a [Command] that a client requested. Unlike the scheduler's own commands, it is forwarded
/// to the leader, and is rejected if too many commands are pending.
///
/// @param <R> the type of the reply if the command isn't refused
public interface ClientCommand<R extends Reply> {}
