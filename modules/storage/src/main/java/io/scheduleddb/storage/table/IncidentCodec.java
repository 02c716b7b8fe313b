package io.scheduleddb.storage.table;

import io.scheduleddb.api.codec.ProtoFields;
import io.scheduleddb.api.codec.ProtoReader;
import io.scheduleddb.api.codec.ProtoWriter;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobId;

/// Encodes the parts of an [Incident] that have no column.
final class IncidentCodec {
  private IncidentCodec() {}

  static byte[] toBytes(Incident incident) {
    ProtoWriter out = new ProtoWriter();
    out.text(1, incident.address());
    out.message(2, incident.latest(), IncidentCodec::write);
    out.maybeMessage(3, incident.sent(), IncidentCodec::write);
    out.text(4, incident.phase().name());
    out.number(5, incident.rounds());
    out.time(6, incident.changedAt());
    return out.toBytes();
  }

  static Incident fromBytes(JobId job, long carrier, byte[] bytes) {
    ProtoFields in = new ProtoReader(bytes).fields();
    String address = in.text(1);
    return new Incident(
        job,
        in.message(2, part -> read(address, part.fields())),
        in.maybeMessage(3, part -> read(address, part.fields())),
        Incident.Phase.valueOf(in.text(4)),
        carrier,
        in.small(5),
        in.time(6));
  }

  private static void write(ProtoWriter out, Notification notification) {
    Notification.Place place = notification.place();
    out.flag(1, place.summarizable());
    out.number(2, place.index());
    out.number(3, place.job());
    out.time(4, place.due());
    out.number(5, EnumCodes.NOTIFICATION.of(notification.kind()));
    out.number(6, NotificationTable.outcomeCode(notification.outcome()));
    out.number(7, notification.failures());
    out.time(8, notification.at());
  }

  private static Notification read(String address, ProtoFields in) {
    return new Notification(
        new Notification.Place(address, in.flag(1), in.number(2), in.number(3), in.time(4)),
        EnumCodes.NOTIFICATION.word(in.small(5)),
        NotificationTable.outcome((int) in.number(6)),
        in.small(7),
        in.time(8));
  }
}
