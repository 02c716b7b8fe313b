package io.scheduleddb.scheduler.statemachine.core;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.CalendarCommand;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.CredentialCommand;
import io.scheduleddb.api.log.Envelope;
import io.scheduleddb.api.log.JobCommand;
import io.scheduleddb.api.log.LogFeature;
import io.scheduleddb.api.log.ManualRunCommand;
import io.scheduleddb.api.log.QueueCommand;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.log.StoringCommand;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.CalendarStore.Change;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Applies commands to calendars, and tracks which jobs must be rescheduled.
///
/// Changing a calendar doesn't touch its jobs, of which there may be a million. The command only
/// records the change, and `CalendarRescheduler` then reschedules the jobs. A command whose due
/// time was computed from the old calendar can still be logged after the change. Such a command
/// carries the log index at which it was computed ([Envelope#calendarIndex]). If a calendar has
/// changed since that index, the command's job is marked for rescheduling individually.
public final class CalendarTransitions {
  /// When a calendar can't be deleted because jobs use it, the error counts up to [#MAX_COUNTED] of
  /// those jobs and names up to [#MAX_NAMED].
  private static final int MAX_COUNTED = 1_000;

  private static final int MAX_NAMED = 5;

  private CalendarTransitions() {}

  public static Reply put(CalendarCommand.PutCalendar put, ApplyContext context) {
    CalendarStore.Writer calendars = context.writer().calendars();
    Calendar before = calendars.calendar(put.name());
    if (before != null
        && before.exclusions().equals(put.exclusions())
        && Objects.equals(before.description(), put.description())) {
      return new Reply.CalendarStored(before, false);
    }
    Calendar after =
        new Calendar(
            put.name(),
            put.exclusions(),
            put.description(),
            context.position().index(),
            before == null ? context.now() : before.createdAt(),
            context.now());
    calendars.put(after);
    if (before != null) {
      calendars.saveReschedulingProgress(new Change(put.name(), after.revision(), 0));
    }
    context.effects().add(new Inbox.Message.CalendarsChanged(put.name()));
    return new Reply.CalendarStored(after, before == null);
  }

  public static Reply delete(CalendarCommand.DeleteCalendar delete, ApplyContext context) {
    CalendarStore.Writer calendars = context.writer().calendars();
    if (calendars.calendar(delete.name()) == null) {
      return Refusals.refused(Problem.Kind.NOT_FOUND, missing(delete.name()));
    }
    List<Long> users = calendars.users(delete.name(), 0, MAX_COUNTED);
    if (!users.isEmpty()) {
      return Refusals.refused(Problem.Kind.CONFLICT, inUse(delete.name(), users, context));
    }
    calendars.remove(delete.name());
    context.effects().add(new Inbox.Message.CalendarsChanged(delete.name()));
    return new Reply.Deleted();
  }

  private static String inUse(String name, List<Long> users, ApplyContext context) {
    List<String> named =
        users.stream()
            .limit(MAX_NAMED)
            .map(number -> "\"" + Objects.requireNonNull(context.writer().job(number)).id() + "\"")
            .toList();
    return "calendar \"%s\" is used by %d job%s%s: %s%s"
        .formatted(
            name,
            users.size(),
            users.size() == 1 ? "" : "s",
            users.size() == MAX_COUNTED ? " or more" : "",
            String.join(", ", named),
            users.size() > MAX_NAMED ? ", …" : "");
  }

  /// Records the progress of rescheduling a calendar's jobs. The command is stale if the calendar
  /// has changed again, or if this progress is already recorded.
  public static Reply recordProgress(CalendarCommand.FollowCalendar follow, ApplyContext context) {
    CalendarStore.Writer calendars = context.writer().calendars();
    Change change = calendars.change(follow.calendar());
    Long through = follow.through();
    if (change == null
        || change.revision() != follow.revision()
        || (through != null && through <= change.through())) {
      return new Reply.Stale();
    }
    if (through == null) {
      calendars.finishRescheduling(follow.calendar());
    } else {
      calendars.saveReschedulingProgress(new Change(follow.calendar(), follow.revision(), through));
    }
    return new Reply.Done();
  }

  /// Applies a command, and checks its calendars if its due instants were computed from them.
  public static Reply applyChecked(Envelope envelope, ApplyContext context, Supplier<Reply> apply) {
    Long index = envelope.calendarIndex();
    if (index == null) {
      return apply.get();
    }
    String missing =
        specs(envelope.command())
            .flatMap(spec -> spec.exclude().calendars().stream())
            .distinct()
            .filter(name -> !context.writer().calendars().has(name))
            .findFirst()
            .orElse(null);
    if (missing != null) {
      return Refusals.refused(Problem.Kind.CONFLICT, missing(missing));
    }
    Reply reply = apply.get();
    if (context.writer().calendars().newest() > index) {
      jobs(envelope, reply, context).forEach(job -> markIfUsesCalendars(job, context));
    }
    return reply;
  }

  /// Marks a job for rescheduling if it uses calendars, or if its own exclusions can move it back.
  public static void markIfUsesCalendars(@Nullable Job job, ApplyContext context) {
    if (job != null
        && (!job.spec().exclude().calendars().isEmpty()
            || job.spec().exclude().policy() == JobExclusions.Policy.PREVIOUS_DAY)) {
      markForRescheduling(job, context);
    }
  }

  /// Marks a job so that the leader recomputes its next due instant.
  public static void markForRescheduling(Job job, ApplyContext context) {
    context.writer().calendars().setNeedsRescheduling(job.number(), true);
    context.effects().add(new Inbox.Message.JobsBehind());
  }

  /// Removes the mark of a job that is deleted or gets another schedule.
  public static void unmark(Job job, ApplyContext context) {
    if (context.has(LogFeature.MARKS_FOLLOW_SCHEDULE)) {
      context.writer().calendars().setNeedsRescheduling(job.number(), false);
    }
  }

  private static Stream<JobSpec> specs(Command command) {
    if (!(command instanceof StoringCommand storing)) {
      return Stream.of();
    }
    return switch (storing) {
      case JobCommand.CreateJob create -> Stream.of(create.spec());
      case JobCommand.CreateJobs create -> create.jobs().stream().map(JobCommand.CreateJob::spec);
      case JobCommand.ReplaceJob replace -> Stream.of(replace.job().spec());
      case ManualRunCommand.BackfillJob _,
          JobCommand.CreateChildren _,
          ManualRunCommand.TriggerJob _,
          ManualRunCommand.SendEvent _,
          CalendarCommand.PutCalendar _,
          CredentialCommand.PutSecret _,
          QueueCommand.PutQueue _,
          QueueCommand.PauseQueue _,
          CredentialCommand.CreateKey _ ->
          Stream.of();
    };
  }

  /// Returns the jobs whose next execution a command may have set.
  private static Stream<@Nullable Job> jobs(Envelope envelope, Reply reply, ApplyContext context) {
    Long advanced = envelope.advancedJob();
    return switch (reply) {
      case Reply.Stored stored -> Stream.of(stored.job());
      case Reply.StoredAll all -> all.jobs().stream().map(Reply.Stored::job);
      case Reply.Changed changed -> Stream.of(changed.job());
      case Reply.Rescheduled(long job, _)
          when envelope.condition() == null || context.has(LogFeature.FOLLOW_CALENDAR_CHANGES) ->
          Stream.of(context.writer().job(job));
      case Reply.Done _ when advanced != null -> Stream.of(context.writer().job(advanced));
      default -> Stream.of();
    };
  }

  public static String missing(String name) {
    return "there is no calendar \"" + name + "\"";
  }
}
