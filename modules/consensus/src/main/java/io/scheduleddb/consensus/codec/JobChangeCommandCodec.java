package io.scheduleddb.consensus.codec;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.codec.UnreadableMessageException;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.IdempotencyKey;
import io.scheduleddb.api.log.Precondition;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Encodes `ReplaceJob`, `Conditional` and `TriggerJob` of `log.proto`.
final class JobChangeCommandCodec {
  private JobChangeCommandCodec() {}

  static void writeReplace(ProtoWriter out, Command.ReplaceJob replace) {
    out.message(1, replace.job(), JobCommandCodec::writeCreate);
    out.time(2, replace.from());
    out.times(3, replace.inFlight());
    out.times(4, replace.due());
    out.times(5, replace.missed());
  }

  static Command readReplace(ProtoReader in) {
    Command.@Nullable CreateJob job = null;
    Instant from = Instant.EPOCH;
    List<Instant> inFlight = List.of();
    List<Instant> due = List.of();
    List<Instant> missed = List.of();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> job = in.message(JobCommandCodec::readCreate);
        case 2 -> from = in.time();
        case 3 -> inFlight = in.times(inFlight);
        case 4 -> due = in.times(due);
        case 5 -> missed = in.times(missed);
        default -> in.skip();
      }
    }
    return new Command.ReplaceJob(EntryCodec.required(job, "job"), from, inFlight, due, missed);
  }

  static void writeConditional(ProtoWriter out, Command.Conditional conditional) {
    out.text(1, conditional.id().value());
    Precondition expected = conditional.expected();
    switch (expected instanceof Precondition.SameJob same ? same.condition() : expected) {
      case Precondition.None _, Precondition.SameJob _ -> {}
      case Precondition.Absent _ -> out.flag(2, true);
      case Precondition.Present _ -> out.flag(3, true);
      case Precondition.Revision(long revision) -> out.maybeNumber(4, revision);
    }
    out.message(5, conditional.command(), CommandCodec::write);
    if (expected instanceof Precondition.SameJob same) {
      out.maybeNumber(6, same.number());
    }
  }

  static Command readConditional(ProtoReader in) {
    String id = "";
    Precondition expected = Precondition.none();
    @Nullable Command command = null;
    @Nullable Long jobNumber = null;
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> expected = in.flag() ? new Precondition.Absent() : expected;
        case 3 -> expected = in.flag() ? new Precondition.Present() : expected;
        case 4 -> expected = new Precondition.Revision(in.number());
        case 5 -> command = in.message(CommandCodec::read);
        case 6 -> jobNumber = in.number();
        default -> in.skip();
      }
    }
    if (!(command instanceof Command.Client client)) {
      throw new UnreadableMessageException("a condition for what no client asks for: " + command);
    }
    return new Command.Conditional(
        new JobId(id),
        jobNumber == null ? expected : new Precondition.SameJob(jobNumber, expected),
        client);
  }

  static void writeTrigger(ProtoWriter out, Command.TriggerJob trigger) {
    out.text(1, trigger.id().value());
    out.time(2, trigger.at());
    Overlap overlap = trigger.overlap();
    if (overlap != null) {
      out.maybeNumber(3, ProtoEnums.OVERLAP.number(overlap));
    }
    out.maybeText(4, trigger.reason());
    IdempotencyKey key = trigger.key();
    if (key != null) {
      out.message(5, key, BatchCommandCodec::writeKey);
    }
    out.times(6, trigger.inFlight());
  }

  static Command readTrigger(ProtoReader in) {
    String id = "";
    Instant at = Instant.EPOCH;
    @Nullable Overlap overlap = null;
    @Nullable String reason = null;
    @Nullable IdempotencyKey key = null;
    List<Instant> inFlight = List.of();
    while (in.next()) {
      switch (in.field()) {
        case 1 -> id = in.text();
        case 2 -> at = in.time();
        case 3 -> overlap = ProtoEnums.OVERLAP.read(in);
        case 4 -> reason = in.text();
        case 5 -> key = in.message(BatchCommandCodec::readKey);
        case 6 -> inFlight = in.times(inFlight);
        default -> in.skip();
      }
    }
    return new Command.TriggerJob(new JobId(id), at, overlap, reason, key, inFlight);
  }
}
