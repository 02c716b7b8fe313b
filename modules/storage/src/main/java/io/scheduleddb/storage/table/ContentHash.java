package io.scheduleddb.storage.table;

import static java.util.Map.entry;

import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.sqlite.Session;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// A digest of the content that replicas must share: every column of every table, in key order.
/// Each value is hashed with its type and length, so that the encoding is unambiguous. The database
/// files themselves can't be compared, because their bytes depend on how each replica batched the
/// log.
///
/// `spec.trace` is excluded. It only links a job to the trace of the request that created it, and
/// no replica's behavior depends on it. Nodes with schema 1 ignore it in the log, so after an
/// upgrade only some replicas have it.
///
/// Row checksums are excluded too, because they are derived from the content.
///
/// The digest consists of two hashes, written as `<base>-<additions>`. The base covers the tables
/// and columns of release 1.0 and equals the digest that 1.0 computes, so the nodes of a rolling
/// upgrade show the same value and the backups of 1.0 stay verifiable. The additions cover
/// everything newer.
///
/// Replicas compare digests only within one schema version. Any change here therefore needs a new
/// schema version; otherwise nodes on the other release would appear to have different content.
public final class ContentHash {
  /// The schema of release 1.0, whose digest has no additions.
  public static final int BASE_SCHEMA = 20;

  /// Each table with its key. A test checks this list against the schema.
  public static final List<Table> TABLES =
      List.of(
          new Table("meta", "one"),
          new Table("job", "number"),
          new Table("zone_data", "one"),
          new Table("spec", "number", "number, fingerprint, zone, queue, name, url, body"),
          new Table("job_label", "key, value, job"),
          new Table("status_count", "namespace, status"),
          new Table("namespace", "name"),
          new Table("namespace_usage", "namespace, kind"),
          new Table("slot_entry", "slot, at, job, due"),
          new Table("slot_grant", "slot"),
          new Table("call_claim", "slot, job, due, attempt"),
          new Table("ledger", "job, due"),
          new Table("attempt", "job, due, number"),
          new Table("deleted_job", "number"),
          new Table("idempotency_key", "key"),
          new Table("calendar", "name"),
          new Table("job_calendar", "calendar, job"),
          new Table("calendar_change", "calendar"),
          new Table("job_behind", "job"),
          new Table("queue", "name"),
          new Table("queue_hold", "queue"),
          new Table("turn", "job, due"),
          new Table("lease", "job, due"),
          new Table("lease_key", "one"),
          new Table("lease_rate", "namespace"),
          new Table("dependency", "job, name"),
          new Table("graph_node", "job"),
          new Table("graph_mark", "job, kind"),
          new Table("dependent_run", "job, due"),
          new Table("outcome_signal", "graph, due, job"),
          new Table("execution_input", "job, due, name"),
          new Table("api_key", "id"),
          new Table("secret", "name"),
          new Table("audit", "number"),
          new Table("delivery_state", "one"),
          new Table("new_cluster", "one"),
          new Table("purge_mark", "key"),
          new Table("rollup", "namespace, span_ms, start"),
          new Table("past_spec", "job, until_index"),
          new Table("past_spec_start", "one"),
          new Table("notice", "url, alarm, idx, job, due"),
          new Table("notice_default", "one"));

  /// For each table, how many of its leading columns are covered by the base hash. These numbers
  /// must never change.
  private static final Map<String, Integer> BASE_COLUMNS =
      Map.ofEntries(
          entry("meta", 5),
          entry("job", 16),
          entry("zone_data", 2),
          entry("spec", 7),
          entry("job_label", 3),
          entry("status_count", 3),
          entry("namespace", 13),
          entry("slot_entry", 9),
          entry("slot_grant", 5),
          entry("ledger", 6),
          entry("attempt", 14),
          entry("deleted_job", 1),
          entry("idempotency_key", 5),
          entry("calendar", 6),
          entry("job_calendar", 2),
          entry("calendar_change", 3),
          entry("job_behind", 1),
          entry("queue", 11),
          entry("queue_hold", 2),
          entry("turn", 10),
          entry("api_key", 2),
          entry("secret", 2),
          entry("audit", 10),
          entry("notice", 9),
          entry("notice_default", 3));

  private final MessageDigest digest = sha256();
  private final ByteBuffer number = ByteBuffer.allocate(Long.BYTES);

  private ContentHash() {}

  public record Table(String name, String key, String columns) {
    Table(String name, String key) {
      this(name, key, "*");
    }

    String query() {
      // Ignore counts of zero, because one replica may have such a row while another never created
      // it.
      String which = name.equals("status_count") ? " WHERE jobs <> 0" : "";
      return "SELECT " + columns + " FROM " + name + which + " ORDER BY " + key;
    }
  }

  /// Returns the digest in hexadecimal SHA-256. The session must be entered, and its transaction
  /// stays open.
  public static String of(Session session) {
    return new ContentHash().content(session);
  }

  /// Returns a digest that covers the rows of `query` first, and then the content of the store.
  public static String of(Session session, String query) {
    ContentHash hash = new ContentHash();
    session.forEachRow(query, values -> hash.row(values, 0, values.length));
    return hash.content(session);
  }

  private String content(Session session) {
    boolean onlyBase = Schema.version(session) == BASE_SCHEMA;
    ContentHash additions = new ContentHash();
    for (Table table : TABLES) {
      int base = BASE_COLUMNS.getOrDefault(table.name, 0);
      if (base > 0) {
        text(table.name);
      } else if (onlyBase) {
        continue;
      }
      additions.text(table.name);
      session.forEachRow(
          table.query(),
          values -> {
            row(values, 0, base);
            additions.row(values, base, values.length);
          });
    }
    return onlyBase ? hex() : hex() + "-" + additions.hex();
  }

  private String hex() {
    return HexFormat.of().formatHex(digest.digest());
  }

  private void row(@Nullable Object[] values, int from, int to) {
    if (from < to) {
      digest.update((byte) 'r');
    }
    for (int i = from; i < to; i++) {
      Object value = values[i];
      switch (value) {
        case null -> digest.update((byte) '0');
        case Number whole when whole instanceof Integer || whole instanceof Long -> {
          digest.update((byte) 'i');
          number(whole.longValue());
        }
        case Double real -> {
          digest.update((byte) 'd');
          number(Double.doubleToLongBits(real));
        }
        case byte[] bytes -> {
          digest.update((byte) 'b');
          number(bytes.length);
          digest.update(bytes);
        }
        default -> {
          digest.update((byte) 't');
          text(value.toString());
        }
      }
    }
  }

  private void number(long value) {
    digest.update(number.clear().putLong(value).flip());
  }

  private void text(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    number(bytes.length);
    digest.update(bytes);
  }

  public static MessageDigest sha256() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("every JDK has SHA-256", e);
    }
  }
}
