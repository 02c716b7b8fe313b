package io.scheduleddb.api.log;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.schedule.Exclusions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The commands for calendars and time zone data.
public sealed interface CalendarCommand extends Command {
  /// Creates or replaces a calendar.
  ///
  /// @param exclusions the excluded times, with recurrence rules in canonical form
  record PutCalendar(String name, Exclusions exclusions, @Nullable String description)
      implements CalendarCommand, ClientCommand<Reply.CalendarStored>, StoringCommand {}

  /// Deletes a calendar that no job uses.
  record DeleteCalendar(String name) implements CalendarCommand, ClientCommand<Reply.Deleted> {}

  /// Records progress in rescheduling the jobs that use a calendar. Jobs with a number up to
  /// `through` are marked as rescheduled, or all jobs if `through` is null. Applies only if the
  /// calendar still has this revision and no later progress was recorded.
  record FollowCalendar(String calendar, long revision, @Nullable Long through)
      implements CalendarCommand {}

  /// Moves a job's next execution from `expected` to `nextDue`, because one of its calendars has
  /// changed or an operator has applied new time zone data. Applies only if the job is still at
  /// `expected` and that execution can't have started. `inFlight` is as in [JobCommand.CancelJob].
  ///
  /// @param expected null if the job has no next execution
  /// @param nextDue null if the job no longer has a next execution
  record RescheduleJob(
      JobId id, @Nullable Instant expected, @Nullable Instant nextDue, List<Instant> inFlight)
      implements CalendarCommand, ClientCommand<Reply> {
    public RescheduleJob {
      inFlight = List.copyOf(inFlight);
    }
  }

  /// Records the version of the time zone data that the delivering node uses from now on. The
  /// version is stored with each job's next execution, and has no other effect.
  record NoteZoneData(String version) implements CalendarCommand {}

  /// The wire format and the properties of each command.
  final class Types {
    static final List<CommandType.Builder<?>> ALL =
        List.of(
            CommandType.define(40, PutCalendar.class)
                .write(Types::writePut)
                .read(in ->
                    new PutCalendar(
                        in.text(1), Exclusions.parse(in.text(in.has(4) ? 4 : 2)), in.maybeText(3)))
                .auditSubject(PutCalendar::name)
                .takesNoLock()
                .stores(it -> CommandWeight.of(it.exclusions()))
                .advancesNoJob(),
            CommandType.define(41, DeleteCalendar.class)
                .write((out, it) -> out.text(1, it.name()))
                .read(in -> new DeleteCalendar(in.text(1)))
                .auditSubject(DeleteCalendar::name)
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(42, FollowCalendar.class)
                .write(Types::writeFollow)
                .read(in ->
                    new FollowCalendar(in.text(1), in.number(2), in.maybe(3, ProtoReader::number)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(20, RescheduleJob.class)
                .write((out, it) -> {
                  out.text(1, it.id().value());
                  out.maybeTime(2, it.expected());
                  out.maybeTime(3, it.nextDue());
                  out.times(4, it.inFlight());
                })
                .read(in ->
                    new RescheduleJob(
                        new JobId(in.text(1)), in.maybeTime(2), in.maybeTime(3), in.times(4)))
                .auditSubject(it -> it.id().value())
                .locks(
                    it -> new CommandLock.OfJob(it.id()),
                    (it, calls) ->
                        new RescheduleJob(it.id(), it.expected(), it.nextDue(), calls.of(it.id())))
                .exemptFromStorageLimits()
                .advancesNoJob(),
            CommandType.define(70, NoteZoneData.class)
                .write((out, it) -> out.text(1, it.version()))
                .read(in -> new NoteZoneData(in.text(1)))
                .takesNoLock()
                .exemptFromStorageLimits()
                .advancesNoJob());

    private Types() {}

    static void writePut(ProtoWriter out, PutCalendar put) {
      out.text(1, put.name());
      Exclusions exclusions = put.exclusions();
      if (!exclusions.isInJobZone()) {
        out.text(2, exclusions.text());
      }
      out.maybeText(3, put.description());
      if (exclusions.isInJobZone()) {
        out.text(4, exclusions.text());
      }
    }

    static void writeFollow(ProtoWriter out, FollowCalendar follow) {
      out.text(1, follow.calendar());
      out.number(2, follow.revision());
      Long through = follow.through();
      if (through != null) {
        out.maybeNumber(3, through);
      }
    }
  }
}
