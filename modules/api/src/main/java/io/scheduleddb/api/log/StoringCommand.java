package io.scheduleddb.api.log;

/// Marks a [Command] that stores user data in a namespace. It is refused if it would exceed a quota
/// of the namespace, or if it would increase the amount of data while a disk is over its limit.
public sealed interface StoringCommand
    permits JobCommand.CreateJob,
        JobCommand.CreateJobs,
        JobCommand.CreateChildren,
        JobCommand.ReplaceJob,
        ManualRunCommand.BackfillJob,
        ManualRunCommand.TriggerJob,
        ManualRunCommand.SendEvent,
        CalendarCommand.PutCalendar,
        CredentialCommand.PutSecret,
        QueueCommand.PutQueue,
        QueueCommand.PauseQueue,
        CredentialCommand.CreateKey {}
