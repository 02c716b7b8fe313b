package io.scheduleddb.api.log;

/// Marks a [Command] that stores user data in a namespace. It is refused if it would exceed a quota
/// of the namespace, or if it would increase the amount of data while a disk is over its limit.
public sealed interface StoringCommand
    permits Command.CreateJob,
        Command.CreateJobs,
        Command.ReplaceJob,
        Command.BackfillJob,
        Command.PutCalendar,
        Command.PutSecret,
        Command.PutQueue,
        Command.PauseQueue,
        Command.CreateKey {}
