package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.schedule.Calendar;
import io.scheduleddb.api.store.CalendarStore;
import io.scheduleddb.api.store.JobStore;

/// Grants, calendars and the pause of all deliveries.
final class ClusterRows {
  private ClusterRows() {}

  static void add(Rows rows) {
    for (Grant grant : rows.reader().grants()) {
      rows.put(
          "grant " + grant.slot(),
          new Fields()
              .add("owners", String.join(",", grant.owners()))
              .add("epoch", grant.epoch())
              .add("uncertain_until", grant.uncertainUntil())
              .add("claims_after", grant.claimsAfter())
              .add("fence", grant.fence()));
    }
    rows.put("deliveries", fields(rows.reader().deliveryState()));
    if (rows.reader().writeBudget().isLimited()) {
      rows.put("write budget", new Fields().add("state", rows.reader().writeBudget().toString()));
    }
    if (rows.reader().storageHold().since() != null) {
      rows.put("storage hold", new Fields().add("state", rows.reader().storageHold().toString()));
    }
    addCalendars(rows);
  }

  private static void addCalendars(Rows rows) {
    CalendarStore.Reader calendars = rows.reader().calendars();
    for (Calendar calendar : calendars.calendars("", Rows.ALL)) {
      String name = calendar.name();
      rows.put("calendar " + name, fields(calendar));
      rows.put(
          "calendar_use " + name,
          new Fields()
              .addAll("jobs", calendars.users(name, 0, Rows.ALL), job -> Long.toString(job))
              .add(
                  "change",
                  rows.writer().calendars().change(name),
                  change -> change.revision() + " through " + change.through()));
    }
    for (long job : calendars.jobsToReschedule(Rows.ALL)) {
      rows.put("rescheduling " + job, new Fields().add("needed", true));
    }
    for (JobStore.ZonedJob zoned : rows.reader().zoned(0, Long.MAX_VALUE, Rows.ALL)) {
      rows.put("zone_data " + zoned.job().number(), new Fields().add("version", zoned.zoneData()));
    }
  }

  static Fields fields(Calendar calendar) {
    return new Fields()
        .add("name", calendar.name())
        .add("exclusions", calendar.exclusions().text())
        .add("description", calendar.description())
        .add("revision", calendar.revision())
        .add("created", calendar.createdAt())
        .add("updated", calendar.updatedAt());
  }

  private static Fields fields(DeliveryState state) {
    return switch (state) {
      case DeliveryState.Active active -> new Fields().add("resumed", active.resumedAt());
      case DeliveryState.Paused paused ->
          new Fields()
              .add("paused", paused.since())
              .add("reason", paused.reason())
              .add("term", paused.term())
              .add("started_until", paused.startedUntil());
    };
  }
}
