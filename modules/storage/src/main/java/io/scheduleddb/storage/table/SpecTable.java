package io.scheduleddb.storage.table;

import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import org.jspecify.annotations.Nullable;

/// Stores job specs as encoded bytes, plus separate columns for the fields that queries search. The
/// bytes always come from the current codec and are never copied from the log, so that replicas
/// with equal jobs store equal bytes.
public final class SpecTable {
  private static final String INSERT = "INSERT " + CheckedTables.SPEC.into();

  /// Inserts a spec into the table of schema 16, which has no checksum column yet.
  private static final String MIGRATE =
      """
      INSERT INTO spec (number, trace, body, fingerprint, zone, queue, name, url)
      VALUES (?, ?, ?, ?, ?, ?, ?, ?)\
      """;

  private static final String FINGERPRINT = "SELECT fingerprint FROM spec WHERE number = ?";
  private static final String DELETE = "DELETE FROM spec WHERE number = ?";

  private final Session session;

  public SpecTable(Session session) {
    this.session = session;
  }

  /// @param fingerprint the fingerprint of the request that created the job
  /// @param trace the trace context of that request
  void insert(long number, @Nullable String fingerprint, @Nullable String trace, JobSpec spec) {
    bind(INSERT, number, fingerprint, trace, spec).checksum(CheckedTables.SPEC).run();
  }

  /// Inserts a spec into the table of schema 16.
  public void migrate(
      long number, @Nullable String fingerprint, @Nullable String trace, JobSpec spec) {
    bind(MIGRATE, number, fingerprint, trace, spec).run();
  }

  private SqlStatement bind(
      String sql, long number, @Nullable String fingerprint, @Nullable String trace, JobSpec spec) {
    return session
        .sql(sql)
        .number(number)
        .text(trace)
        .bytes(JobSpecCodec.bytes(spec))
        .text(fingerprint)
        .text(spec.schedule().zone())
        .text(spec.placement().queue())
        .text(spec.name())
        .text(spec.target().url());
  }

  @Nullable String fingerprint(long number) {
    return session.sql(FINGERPRINT).number(number).first(Row::textOrNull);
  }

  void delete(long number) {
    session.sql(DELETE).number(number).run();
  }
}
