package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.schedule.Exclusions;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `RescheduleJob`, `PutCalendar`, `DeleteCalendar`, `FollowCalendar` and `Reckoned` of
/// `log.proto`.
final class CalendarCommandCodec {
  private CalendarCommandCodec() {}

  static void writeReschedule(ProtoWriter out, Command.RescheduleJob reschedule) {
    out.text(1, reschedule.id().value());
    out.maybeTime(2, reschedule.expected());
    out.maybeTime(3, reschedule.nextDue());
    out.times(4, reschedule.inFlight());
  }

  static Command readReschedule(ProtoReader in) {
    String id = "";
    @Nullable Instant expected = null;
    @Nullable Instant nextDue = null;
    List<Instant> inFlight = List.of();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> expected = in.time();
        case 3 -> nextDue = in.time();
        case 4 -> inFlight = in.times(inFlight);
        default -> in.skip();
      }
    }
    return new Command.RescheduleJob(new JobId(id), expected, nextDue, inFlight);
  }

  static void writePut(ProtoWriter out, Command.PutCalendar put) {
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

  static Command readPut(ProtoReader in) {
    String name = "";
    String exclusions = "";
    @Nullable String description = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        case 2, 4 -> exclusions = in.text();
        case 3 -> description = in.text();
        default -> in.skip();
      }
    }
    return new Command.PutCalendar(name, Exclusions.parse(exclusions), description);
  }

  static void writeDelete(ProtoWriter out, Command.DeleteCalendar delete) {
    out.text(1, delete.name());
  }

  static Command readDelete(ProtoReader in) {
    String name = "";
    while (in.next()) {
      switch (in.field()) {
        case 1 -> name = in.text();
        default -> in.skip();
      }
    }
    return new Command.DeleteCalendar(name);
  }

  static void writeFollow(ProtoWriter out, Command.FollowCalendar follow) {
    out.text(1, follow.calendar());
    out.number(2, follow.revision());
    Long through = follow.through();
    if (through != null) {
      out.maybeNumber(3, through);
    }
  }

  static Command readFollow(ProtoReader in) {
    String calendar = "";
    long revision = 0;
    @Nullable Long through = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> calendar = in.text();
        case 2 -> revision = in.number();
        case 3 -> through = in.number();
        default -> in.skip();
      }
    }
    return new Command.FollowCalendar(calendar, revision, through);
  }

  static void writeCalendarChecked(ProtoWriter out, Command.CalendarChecked checked) {
    out.number(1, checked.index());
    out.message(2, checked.command(), CommandCodec::write);
  }

  static Command readCalendarChecked(ProtoReader in) {
    long index = 0;
    @Nullable Command command = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> index = in.number();
        case 2 -> command = in.message(CommandCodec::read);
        default -> in.skip();
      }
    }
    return new Command.CalendarChecked(index, EntryCodec.required(command, "command"));
  }
}
