package io.scheduleddb.sdk.outbox;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.outbox.Outbox;
import io.scheduleddb.outbox.OutboxStatus;
import io.scheduleddb.outbox.RejectedOperation;
import io.scheduleddb.sdk.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.jdbc.core.JdbcTemplate;

/// Provides a shared node, an empty table, an outbox that isn't started, and an open transaction.
@Timeout(180)
abstract class OutboxTestBase {
  static final Instant START = Instant.parse("2027-03-01T00:00:00Z");
  static final OutboxStatus EMPTY = new OutboxStatus(0, 0, Duration.ZERO);
  static final Duration HOUR = Duration.ofHours(1);
  static final Duration DAY = Duration.ofDays(1);

  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt(START);

  final HikariDataSource database = new HikariDataSource();
  final JdbcTemplate jdbc = new JdbcTemplate(database);
  Outbox outbox;
  Connection connection;

  void connect(TestDatabase kind) throws Exception {
    database.setJdbcUrl(kind.jdbcUrl());
    database.setMinimumIdle(0);
    jdbc.execute("DROP TABLE IF EXISTS scheduled_db_outbox");
    outbox = builder(NODE.client()).build();
    outbox.createTable();
    connection = transaction();
  }

  @AfterEach
  void disconnect() throws SQLException {
    if (connection != null) {
      connection.close();
    }
    database.close();
  }

  Outbox.Builder builder(ScheduledDbClient client) {
    return Outbox.builder(client, database).clock(NODE.clock());
  }

  Connection transaction() throws SQLException {
    Connection opened = database.getConnection();
    opened.setAutoCommit(false);
    return opened;
  }

  static NewJob job(Duration delay) {
    return NewJob.in(delay).webhookUrl(NODE.receiver().url("/call"));
  }

  static List<Job> jobs() {
    return NODE.client().jobs().list(new JobFilter()).toList();
  }

  static Instant nextDue(String id) {
    return NODE.client().jobs().get(id).nextDue().orElseThrow();
  }

  static void setQuota(String namespace, Map<String, Integer> quota) {
    NODE.client().send(ApiRequest.put("/namespaces", namespace).body(quota));
  }

  /// Removes a quota, and advances the clock until the node has forgotten its last refusal.
  static void removeQuota(String namespace) {
    setQuota(namespace, Map.of());
    NODE.advance(Duration.ofMillis(200));
  }

  List<String> rejectedJobs() throws SQLException {
    return outbox.rejected(100).stream().map(RejectedOperation::jobId).toList();
  }

  void commitAndFlush() throws SQLException {
    connection.commit();
    outbox.flush();
  }
}
