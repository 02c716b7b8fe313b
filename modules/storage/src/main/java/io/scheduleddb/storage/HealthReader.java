package io.scheduleddb.storage;

import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.delivery.QueueTicket;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.api.job.JobHealth;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.storage.search.HealthSearch;
import io.scheduleddb.storage.table.IncidentTable;
import io.scheduleddb.storage.table.QueueTicketTable;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Reads incidents and unhealthy jobs through the reader pool.
record HealthReader(SqliteJobStore store) implements HealthStore.Reader {
  @Override
  public List<Incident> incidents(JobId job) {
    return store.query(session -> new IncidentTable(session).incidents(job));
  }

  @Override
  public List<Incident> queuedIncidents(
      Notification.Place first, Notification.Place last, int limit) {
    return store.query(session -> new IncidentTable(session).queuedIncidents(first, last, limit));
  }

  @Override
  public @Nullable Instant reportedUntil(String queue, Duration limit) {
    return store.query(session -> new IncidentTable(session).reportedUntil(queue, limit));
  }

  @Override
  public List<JobId> jobsWithIncidents(String after, int limit) {
    return store.query(session -> new IncidentTable(session).jobs(after, limit));
  }

  @Override
  public List<Long> needingAttention(long after, int limit) {
    return store.query(session -> new HealthSearch(session).needingAttention(after, limit));
  }

  @Override
  public Map<JobHealth.Reason, Long> countNeedingAttention() {
    return store.query(session -> new HealthSearch(session).countNeedingAttention());
  }

  @Override
  public @Nullable QueueTicket firstWaiter(String queue, String key) {
    return store.query(session -> new QueueTicketTable(session).firstWaiter(queue, key));
  }

  @Override
  public HealthStore.Page candidates(
      HealthStore.Section section, @Nullable SlotEntry after, HealthStore.Selection selection) {
    return store.query(session -> new HealthSearch(session).candidates(section, after, selection));
  }

  @Override
  public HealthStore.Dependents dependents(long after, Instant horizon, int limit) {
    return store.query(session -> new HealthSearch(session).dependents(after, horizon, limit));
  }
}
