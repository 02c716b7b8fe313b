package io.scheduleddb.scheduler.statemachine;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.CalendarStore.Change;
import io.scheduleddb.scheduler.coordination.Inbox;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// What calendars do, and who has to follow them.
///
/// A change of a calendar touches none of its jobs, which may be a million: it notes that they are
/// to follow, and `CalendarRescheduler` sees to it. What was reckoned by an older calendar and
/// comes into the log behind the change tells so ([Command.Reckoned]), and its job is noted alone.
public final class CalendarTransitions {
  /// How many jobs that use a calendar are counted, and how many are named, when it can't go.
  private static final int COUNTED = 1_000;

  private static final int NAMED = 5;

  private CalendarTransitions() {}

  static Reply put(Command.PutCalendar put, ApplyContext context) {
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
      calendars.follow(new Change(put.name(), after.revision(), 0));
    }
    context.effects().add(new Inbox.Message.CalendarsChanged(put.name()));
    return new Reply.CalendarStored(after, before == null);
  }

  static Reply delete(Command.DeleteCalendar delete, ApplyContext context) {
    CalendarStore.Writer calendars = context.writer().calendars();
    if (calendars.calendar(delete.name()) == null) {
      return JobTransitions.refused(Problem.Kind.NOT_FOUND, missing(delete.name()));
    }
    List<Long> users = calendars.users(delete.name(), 0, COUNTED);
    if (!users.isEmpty()) {
      return JobTransitions.refused(Problem.Kind.CONFLICT, inUse(delete.name(), users, context));
    }
    calendars.remove(delete.name());
    context.effects().add(new Inbox.Message.CalendarsChanged(delete.name()));
    return new Reply.Deleted();
  }

  private static String inUse(String name, List<Long> users, ApplyContext context) {
    List<String> named =
        users.stream()
            .limit(NAMED)
            .map(number -> "\"" + Objects.requireNonNull(context.writer().job(number)).id() + "\"")
            .toList();
    return "calendar \"%s\" is used by %d job%s%s: %s%s"
        .formatted(
            name,
            users.size(),
            users.size() == 1 ? "" : "s",
            users.size() == COUNTED ? " or more" : "",
            String.join(", ", named),
            users.size() > NAMED ? ", …" : "");
  }

  /// Notes how far the jobs of a calendar have come; of a change that was followed by another, or
  /// was told before, it is stale.
  static Reply follow(Command.FollowCalendar follow, ApplyContext context) {
    CalendarStore.Writer calendars = context.writer().calendars();
    Change change = calendars.change(follow.calendar());
    Long through = follow.through();
    if (change == null
        || change.revision() != follow.revision()
        || (through != null && through <= change.through())) {
      return new Reply.Stale();
    }
    if (through == null) {
      calendars.followed(follow.calendar());
    } else {
      calendars.follow(new Change(follow.calendar(), follow.revision(), through));
    }
    return new Reply.Done(0);
  }

  /// Applies a command that says when jobs are due which use calendars.
  static Reply reckoned(
      Command.Reckoned reckoned,
      ApplyContext context,
      BiFunction<Command, ApplyContext, Reply> apply) {
    String missing =
        specs(reckoned.command())
            .flatMap(spec -> spec.exclude().calendars().stream())
            .distinct()
            .filter(name -> !context.writer().calendars().has(name))
            .findFirst()
            .orElse(null);
    if (missing != null) {
      return JobTransitions.refused(Problem.Kind.CONFLICT, missing(missing));
    }
    Reply reply = apply.apply(reckoned.command(), context);
    if (context.writer().calendars().newest() > reckoned.index()) {
      jobs(reckoned.command(), reply, context).forEach(job -> behind(job, context));
    }
    return reply;
  }

  /// Notes that a job may not stand where its calendars have it, if it uses any.
  static void behind(@Nullable Job job, ApplyContext context) {
    if (job != null && !job.spec().exclude().calendars().isEmpty()) {
      lookAgain(job, context);
    }
  }

  /// Has the node that delivers reckon when a job is due.
  static void lookAgain(Job job, ApplyContext context) {
    context.writer().calendars().behind(job.number(), true);
    context.effects().add(new Inbox.Message.JobsBehind());
  }

  private static Stream<JobSpec> specs(Command command) {
    return switch (command) {
      case Command.CreateJob create -> Stream.of(create.spec());
      case Command.CreateJobs create -> create.jobs().stream().map(Command.CreateJob::spec);
      case Command.ReplaceJob replace -> Stream.of(replace.job().spec());
      case Command.Conditional conditional -> specs(conditional.command());
      default -> Stream.of();
    };
  }

  /// The jobs whose next occurrence a command may have set.
  private static Stream<@Nullable Job> jobs(Command command, Reply reply, ApplyContext context) {
    return switch (reply) {
      case Reply.Stored stored -> Stream.of(stored.job());
      case Reply.StoredAll all -> all.jobs().stream().map(Reply.Stored::job);
      case Reply.Changed changed -> Stream.of(changed.job());
      case Reply.Done _ -> Stream.of(job(command, context));
      default -> Stream.of();
    };
  }

  private static @Nullable Job job(Command command, ApplyContext context) {
    return switch (command) {
      case Command.AdvanceJob advance -> context.writer().job(advance.job());
      case Command.SkipOccurrences skip -> context.writer().job(skip.entry().job());
      case Command.DeferOccurrence defer -> context.writer().job(defer.entry().job());
      case Command.RescheduleJob reschedule -> context.writer().job(reschedule.id());
      case Command.Conditional conditional when context.isSince(16) ->
          job(conditional.command(), context);
      default -> null;
    };
  }

  public static String missing(String name) {
    return "there is no calendar \"" + name + "\"";
  }
}
