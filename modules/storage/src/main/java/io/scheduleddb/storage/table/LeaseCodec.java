package io.scheduleddb.storage.table;

import io.scheduleddb.api.codec.ProtoEnums;
import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.lease.StoredLease;
import io.scheduleddb.api.lease.StoredLease.Phase;
import java.time.Instant;
import java.util.List;

/// Encodes the fields of a lease that SQL doesn't search. The encoding is a storage format.
final class LeaseCodec {
  private static final ProtoEnums<Phase> PHASE =
      new ProtoEnums<>(
          List.of(
              Phase.OPEN,
              Phase.CANCELLING,
              Phase.REPLACING,
              Phase.EXPIRED,
              Phase.FAILED,
              Phase.RELEASED,
              Phase.SUSPENDED));

  private LeaseCodec() {}

  static byte[] write(StoredLease lease) {
    ProtoWriter out = new ProtoWriter();
    out.number(1, lease.attempt());
    out.number(2, lease.fence());
    out.number(3, PHASE.number(lease.phase()));
    out.message(4, lease.holder(), LeaseCodec::writeHolder);
    out.message(5, lease.timing(), LeaseCodec::writeTiming);
    out.message(6, lease.progress(), LeaseCodec::writeProgress);
    out.maybeText(7, lease.cancelReason());
    return out.toBytes();
  }

  static StoredLease read(long job, Instant due, byte[] body) {
    ProtoFields in = new ProtoReader(body).fields();
    return new StoredLease(
        job,
        due,
        in.small(1),
        in.number(2),
        in.message(4, holder -> readHolder(holder.fields())),
        in.message(5, timing -> readTiming(timing.fields())),
        in.message(6, progress -> readProgress(progress.fields())),
        in.constant(3, PHASE),
        in.maybeText(7));
  }

  private static void writeHolder(ProtoWriter out, StoredLease.Holder holder) {
    out.text(1, holder.node());
    out.text(2, holder.queue());
    out.maybeText(3, holder.handler());
    out.maybeText(4, holder.worker());
    out.maybeText(5, holder.requestId());
    out.flag(6, holder.awaitsResponse());
    out.flag(7, holder.isAhead());
  }

  private static StoredLease.Holder readHolder(ProtoFields in) {
    return new StoredLease.Holder(
        in.text(1),
        in.text(2),
        in.maybeText(3),
        in.maybeText(4),
        in.maybeText(5),
        in.flag(6),
        in.flag(7));
  }

  private static void writeTiming(ProtoWriter out, StoredLease.Timing timing) {
    out.time(1, timing.leasedAt());
    out.maybeTime(2, timing.heartbeatAt());
    out.time(3, timing.expiresAt());
    out.span(4, timing.terms().workTimeout());
    out.maybeSpan(5, timing.terms().heartbeatTimeout());
    out.span(6, timing.lateness());
    out.span(7, timing.waited());
  }

  private static StoredLease.Timing readTiming(ProtoFields in) {
    LeaseTerms terms = new LeaseTerms(in.span(4), in.maybe(5, ProtoReader::span));
    return new StoredLease.Timing(
        in.time(1), in.maybeTime(2), in.time(3), terms, in.span(6), in.span(7));
  }

  private static void writeProgress(ProtoWriter out, StoredLease.Progress progress) {
    out.maybeDecimal(1, progress.fraction());
    out.maybeText(2, progress.message());
    out.maybeText(3, progress.checkpoint());
  }

  private static StoredLease.Progress readProgress(ProtoFields in) {
    return new StoredLease.Progress(
        in.maybe(1, ProtoReader::decimal), in.maybeText(2), in.maybeText(3));
  }
}
