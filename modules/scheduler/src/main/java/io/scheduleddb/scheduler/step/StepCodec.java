package io.scheduleddb.scheduler.step;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.step.ChildCounts;
import io.scheduleddb.api.step.ChildGroup;
import io.scheduleddb.api.step.ParentLink;
import io.scheduleddb.api.step.StoredStep;
import java.util.Base64;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Encodes the records of [StepRecords] as the text of notes. The encoding is a storage format.
final class StepCodec {
  private static final ProtoEnums<StoredStep.Kind> KIND =
      new ProtoEnums<>(
          List.of(
              StoredStep.Kind.STEP,
              StoredStep.Kind.SLEEP,
              StoredStep.Kind.CHILDREN,
              StoredStep.Kind.FAILURE,
              StoredStep.Kind.EVENT));

  private StepCodec() {}

  static String encode(Consumer<ProtoWriter> fields) {
    ProtoWriter out = new ProtoWriter();
    fields.accept(out);
    return Base64.getEncoder().withoutPadding().encodeToString(out.toBytes());
  }

  static ProtoFields decode(String text) {
    return new ProtoReader(Base64.getDecoder().decode(text)).fields();
  }

  static void write(ProtoWriter out, StoredStep step) {
    out.number(1, KIND.number(step.kind()));
    out.number(2, step.number());
    out.number(3, step.attempt());
    out.time(4, step.startedAt());
    out.maybeTime(5, step.endedAt());
    out.maybeTime(6, step.until());
    out.flag(7, step.group().sealed());
    out.message(8, step.group().current(), StepCodec::writeCounts);
    out.maybeMessage(9, step.group().resolved(), StepCodec::writeCounts);
    out.number(10, step.group().round());
    out.maybeTime(11, step.group().latestStart());
    out.maybeTime(17, step.group().activeAt());
    out.number(12, step.storedOrder());
    out.flag(13, step.isExpiredEvent());
    out.flag(14, step.hasEventId());
  }

  static void write(ProtoWriter out, ChildRecord child) {
    out.text(1, child.id().value());
    writeOutcome(out, 2, child.outcome());
    writeOutcome(out, 3, child.resolvedOutcome());
    out.number(4, child.round() + 1L);
    out.number(5, child.position());
  }

  static void write(ProtoWriter out, ParentLink link) {
    out.number(1, link.job());
    out.text(2, link.id().value());
    out.time(3, link.due());
    out.number(4, link.generation());
    out.text(5, link.group());
    out.text(6, link.key());
    out.number(7, link.depth());
    out.number(8, link.openedAt());
    out.messages(9, link.ancestors(), StepCodec::writeAncestor);
  }

  static StoredStep step(String name, String text) {
    ProtoFields in = decode(text);
    return new StoredStep(
        name,
        in.constant(1, KIND),
        in.small(2),
        in.small(3),
        in.time(4),
        in.maybeTime(5),
        in.maybeTime(6),
        new ChildGroup(
            in.flag(7),
            in.message(8, StepCodec::readCounts),
            in.maybeMessage(9, StepCodec::readCounts),
            in.small(10),
            in.maybeTime(11),
            in.maybeTime(17)),
        in.small(12),
        in.flag(13),
        in.flag(14));
  }

  static ChildRecord child(String text) {
    ProtoFields in = decode(text);
    return new ChildRecord(
        new JobId(in.text(1)),
        in.maybeConstant(2, ProtoEnums.OUTCOME),
        in.maybeConstant(3, ProtoEnums.OUTCOME),
        in.small(4) - 1,
        in.small(5));
  }

  static ParentLink link(String text) {
    ProtoFields in = decode(text);
    return new ParentLink(
        in.number(1),
        new JobId(in.text(2)),
        in.time(3),
        in.number(4),
        in.text(5),
        in.text(6),
        in.small(7),
        in.number(8),
        in.messages(9, StepCodec::readAncestor));
  }

  private static void writeAncestor(ProtoWriter out, ParentLink.Ancestor ancestor) {
    out.number(1, ancestor.job());
    out.time(2, ancestor.due());
    out.number(3, ancestor.generation());
    out.text(4, ancestor.group());
  }

  private static ParentLink.Ancestor readAncestor(ProtoReader message) {
    ProtoFields in = message.fields();
    return new ParentLink.Ancestor(in.number(1), in.time(2), in.number(3), in.text(4));
  }

  private static void writeOutcome(ProtoWriter out, int field, @Nullable Outcome outcome) {
    if (outcome != null) {
      out.maybeNumber(field, ProtoEnums.OUTCOME.number(outcome));
    }
  }

  private static void writeCounts(ProtoWriter out, ChildCounts counts) {
    out.number(1, counts.total());
    for (Outcome outcome : Outcome.values()) {
      out.number(field(outcome), counts.of(outcome));
    }
  }

  private static ChildCounts readCounts(ProtoReader message) {
    ProtoFields in = message.fields();
    Map<Outcome, Integer> outcomes = new EnumMap<>(Outcome.class);
    for (Outcome outcome : Outcome.values()) {
      outcomes.put(outcome, in.small(field(outcome)));
    }
    return new ChildCounts(in.small(1), outcomes);
  }

  private static int field(Outcome outcome) {
    return 2 + Math.toIntExact(ProtoEnums.OUTCOME.number(outcome));
  }
}
