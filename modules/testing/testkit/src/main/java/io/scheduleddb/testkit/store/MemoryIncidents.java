package io.scheduleddb.testkit.store;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.HealthStore;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// The incidents of one transaction.
record MemoryIncidents(Tables tables, MemoryWriter writer) implements HealthStore.Writer {
  static List<Incident> of(Tables tables, JobId job) {
    return List.copyOf(tables.incidents.subMap(job + " ", job + "!").values());
  }

  static List<Incident> queued(
      Tables tables, Notification.Place first, Notification.Place last, int limit) {
    return tables.incidents.values().stream()
        .filter(each -> each.isQueuedBetween(first, last))
        .limit(limit)
        .toList();
  }

  @Override
  public List<Incident> incidents(JobId job) {
    return of(tables, job);
  }

  @Override
  public List<Incident> queuedIncidents(
      Notification.Place first, Notification.Place last, int limit) {
    return queued(tables, first, last, limit);
  }

  @Override
  public void put(Incident incident) {
    writer.set(tables.incidents, incident.job() + " " + incident.address(), incident);
  }

  @Override
  public void remove(Incident incident) {
    writer.set(tables.incidents, incident.job() + " " + incident.address(), null);
  }

  @Override
  public List<Incident> carriedBy(long carrier, int limit) {
    return tables.incidents.values().stream()
        .filter(each -> each.carrier() == carrier)
        .limit(limit)
        .toList();
  }

  @Override
  public int countOver(NamespaceName namespace, int limit) {
    return (int)
        tables.incidents.values().stream()
            .filter(each -> each.isOver() && each.job().namespace().equals(namespace))
            .limit(limit)
            .count();
  }

  @Override
  public @Nullable Instant reportedUntil(String queue, Duration limit) {
    return tables.backlogReports.get(queue + " " + limit);
  }

  @Override
  public void reportedUntil(String queue, Duration limit, Instant until) {
    writer.set(tables.backlogReports, queue + " " + limit, until);
  }

  @Override
  public void forgetReports(Instant before) {
    new TreeMap<>(tables.backlogReports)
        .forEach((key, until) -> {
          if (until.isBefore(before)) {
            writer.set(tables.backlogReports, key, null);
          }
        });
  }
}
