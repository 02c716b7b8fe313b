package io.scheduleddb.storage.table;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.Sha256;
import io.scheduleddb.api.delivery.Incident;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.store.HealthStore;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Incidents, and the times until which backlogs have been reported. An address can have several
/// kilobytes, so keys have its hash instead.
public record IncidentTable(Session session) implements HealthStore.Writer {
  private static final String SELECT = CheckedTables.INCIDENT.select();
  private static final String BY_JOB = SELECT + "WHERE id = ?";
  private static final String QUEUED =
      SELECT
          + "INDEXED BY incident_queued WHERE recipient = ? AND queued IS NOT NULL"
          + " AND (queued, number) >= (?, ?) AND (queued, number) <= (?, ?)";
  private static final String CARRIED = SELECT + "WHERE carrier = ? ORDER BY id LIMIT ?";
  private static final String JOBS =
      "SELECT DISTINCT id FROM incident WHERE id > ? ORDER BY id LIMIT ?";
  private static final String COUNT_OVER =
      "SELECT count(*) FROM (SELECT 1 FROM incident WHERE over_in = ? LIMIT ?)";
  private static final String PUT = "REPLACE " + CheckedTables.INCIDENT.into();
  private static final String REMOVE = "DELETE FROM incident WHERE id = ? AND recipient = ?";
  private static final String REPORT =
      CheckedTables.BACKLOG_REPORT.select() + "WHERE queue = ? AND limit_ms = ?";
  private static final String PUT_REPORT = "REPLACE " + CheckedTables.BACKLOG_REPORT.into();
  private static final String FORGET_REPORTS = "DELETE FROM backlog_report WHERE until < ?";

  @Override
  public List<Incident> incidents(JobId job) {
    return session.sql(BY_JOB).text(job.value()).all(IncidentTable::read).stream()
        .sorted(Comparator.comparing(Incident::address))
        .toList();
  }

  @Override
  public List<Incident> queuedIncidents(
      Notification.Place first, Notification.Place last, int limit) {
    List<Incident> found = new ArrayList<>();
    session
        .sql(QUEUED)
        .text(hash(last.address()))
        .number(first.index())
        .number(first.job())
        .number(last.index())
        .number(last.job())
        .each(row -> {
          Incident incident = read(row);
          if (incident.isQueuedBetween(first, last)) {
            found.add(incident);
          }
          return found.size() < limit;
        });
    return found;
  }

  @Override
  public List<Incident> carriedBy(long carrier, int limit) {
    return session.sql(CARRIED).number(carrier).number(limit).all(IncidentTable::read);
  }

  public List<JobId> jobs(String after, int limit) {
    return session.sql(JOBS).text(after).number(limit).all(row -> new JobId(row.text()));
  }

  @Override
  public int countOver(NamespaceName namespace, int limit) {
    return Objects.requireNonNull(
        session.sql(COUNT_OVER).text(namespace.value()).number(limit).first(Row::code));
  }

  @Override
  public void put(Incident incident) {
    SqlStatement put = session.sql(PUT).text(incident.job().value()).text(hash(incident.address()));
    Notification sent = incident.sent();
    (sent != null && incident.phase() == Incident.Phase.QUEUED
            ? put.number(sent.place().index()).number(sent.place().job())
            : put.nothing().nothing())
        .number(incident.carrier())
        .text(incident.isOver() ? incident.job().namespace().value() : null)
        .bytes(IncidentCodec.toBytes(incident))
        .checksum(CheckedTables.INCIDENT)
        .run();
  }

  @Override
  public void remove(Incident incident) {
    session.sql(REMOVE).text(incident.job().value()).text(hash(incident.address())).run();
  }

  private static Incident read(Row row) {
    JobId job = new JobId(row.verify(CheckedTables.INCIDENT).text());
    long carrier = row.skip(3).number();
    return IncidentCodec.fromBytes(job, carrier, row.skip(1).bytes());
  }

  private static String hash(String address) {
    return Base64.getEncoder().encodeToString(Sha256.of(address));
  }

  @Override
  public @Nullable Instant reportedUntil(String queue, Duration limit) {
    return session
        .sql(REPORT)
        .text(queue)
        .millis(limit)
        .first(row -> row.verify(CheckedTables.BACKLOG_REPORT).skip(2).instant());
  }

  @Override
  public void reportedUntil(String queue, Duration limit, Instant until) {
    session
        .sql(PUT_REPORT)
        .text(queue)
        .millis(limit)
        .instant(until)
        .checksum(CheckedTables.BACKLOG_REPORT)
        .run();
  }

  @Override
  public void forgetReports(Instant before) {
    session.sql(FORGET_REPORTS).instant(before).run();
  }
}
