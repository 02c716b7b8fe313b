package io.scheduleddb.api.log;

import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.job.JobId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `Command` of `log.proto`. The number of the field that is present identifies the
/// command's type. The parts of an [Envelope] are nested: `Reckoned` holds the calendar index and
/// contains `Conditional`, which contains the command.
public final class CommandCodec {
  private static final int CONDITIONAL = 15;
  private static final int RECKONED = 43;

  /// The field that holds the `AuditedRequest`. Versions without an audit log skip it.
  private static final int REQUEST = 90;

  private static final int SETTINGS_INDEX = 95;

  static final List<Integer> ENVELOPE_FIELDS =
      List.of(CONDITIONAL, RECKONED, REQUEST, SETTINGS_INDEX);

  private CommandCodec() {}

  public static void write(ProtoWriter out, Command command) {
    if (!(command instanceof Envelope envelope)) {
      CommandType<Command> type = CommandTypes.of(command);
      out.message(type.field(), command, type.writer());
      return;
    }
    Long index = envelope.calendarIndex();
    if (index == null) {
      writeConditional(out, envelope);
    } else {
      out.message(
          RECKONED,
          envelope,
          (inner, it) -> {
            inner.number(1, index);
            inner.message(2, it, CommandCodec::writeConditional);
          });
    }
    out.maybeMessage(REQUEST, envelope.request(), HistoryCommand.Types::writeRequest);
    Long settingsIndex = envelope.settingsIndex();
    if (settingsIndex != null) {
      out.maybeNumber(SETTINGS_INDEX, settingsIndex);
    }
  }

  private static void writeConditional(ProtoWriter out, Envelope envelope) {
    Envelope.Condition condition = envelope.condition();
    if (condition == null) {
      write(out, envelope.command());
    } else {
      out.message(CONDITIONAL, envelope.command(), (inner, it) -> write(inner, condition, it));
    }
  }

  private static void write(ProtoWriter out, Envelope.Condition condition, Command command) {
    out.text(1, condition.id().value());
    Precondition expected = condition.expected();
    switch (expected instanceof Precondition.SameJob same ? same.condition() : expected) {
      case Precondition.None _, Precondition.SameJob _ -> {}
      case Precondition.Absent _ -> out.flag(2, true);
      case Precondition.Present _ -> out.flag(3, true);
      case Precondition.Revision(long revision) -> out.maybeNumber(4, revision);
    }
    out.message(5, command, CommandCodec::write);
    if (expected instanceof Precondition.SameJob same) {
      out.maybeNumber(6, same.number());
    }
  }

  /// Decodes a command.
  ///
  /// @throws UnreadableMessageException if this version doesn't know the command
  public static Command read(ProtoReader in) {
    @Nullable Command command = null;
    @Nullable AuditedRequest request = null;
    @Nullable Long settingsIndex = null;
    int unknown = 0;
    while (in.next()) {
      switch (in.field()) {
        case REQUEST -> request = in.message(HistoryCommand.Types::readRequest);
        case SETTINGS_INDEX -> settingsIndex = in.number();
        case RECKONED -> command = readReckoned(in.message(ProtoReader::fields));
        case CONDITIONAL -> command = readConditional(in.message(ProtoReader::fields));
        default -> {
          CommandType<?> type = CommandTypes.withField(in.field());
          if (type == null) {
            unknown = in.field();
            in.skip();
          } else {
            command = in.message(type.reader());
          }
        }
      }
    }
    if (command == null) {
      throw new UnreadableMessageException("no command this version knows, but field " + unknown);
    }
    Command audited = request == null ? command : Envelope.audited(request, command);
    return settingsIndex == null ? audited : Envelope.settingsChecked(settingsIndex, audited);
  }

  private static Command readReckoned(ProtoFields in) {
    return Envelope.calendarChecked(in.number(1), in.message(2, CommandCodec::read));
  }

  private static Command readConditional(ProtoFields in) {
    Command command = in.message(5, CommandCodec::read);
    if (!(command instanceof ClientCommand)) {
      throw new UnreadableMessageException("a precondition on an internal command: " + command);
    }
    Precondition expected = Precondition.none();
    if (in.has(4)) {
      expected = new Precondition.Revision(in.number(4));
    } else if (in.flag(3)) {
      expected = new Precondition.Present();
    } else if (in.flag(2)) {
      expected = new Precondition.Absent();
    }
    return Envelope.conditional(
        new JobId(in.text(1)),
        in.has(6) ? new Precondition.SameJob(in.number(6), expected) : expected,
        command);
  }
}
