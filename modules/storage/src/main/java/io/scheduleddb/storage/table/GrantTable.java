package io.scheduleddb.storage.table;

import io.scheduleddb.api.delivery.Grant;
import io.scheduleddb.api.delivery.SlotEntry;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Slot grants and their claims. Only a few grants exist at a time: those for current slots and for
/// the backlog from an outage.
public final class GrantTable {
  private static final String BY_SLOT = CheckedTables.SLOT_GRANT.select() + "WHERE slot = ?";
  private static final String ALL = CheckedTables.SLOT_GRANT.select() + "ORDER BY slot";
  private static final String PUT = "INSERT OR REPLACE " + CheckedTables.SLOT_GRANT.into();
  private static final String REMOVE = "DELETE FROM slot_grant WHERE slot = ?";
  private static final String REMOVE_CERTAIN =
      "DELETE FROM slot_grant WHERE epoch = ? AND uncertain_until IS NULL";
  private static final String OF_EPOCH = CheckedTables.SLOT_GRANT.select() + "WHERE epoch = ?";
  private static final String CLAIM = "INSERT OR IGNORE " + CheckedTables.CALL_CLAIM.into();
  private static final String FIND_CLAIM =
      CheckedTables.CALL_CLAIM.select() + "WHERE slot = ? AND job = ? AND due = ? AND attempt = ?";
  private static final String REMOVE_CLAIMS = "DELETE FROM call_claim WHERE slot = ?";
  private static final String REMOVE_UNGRANTED_CLAIMS =
      "DELETE FROM call_claim WHERE slot NOT IN (SELECT slot FROM slot_grant)";

  private final Session session;

  /// The most recently read grant, cached because every recorded attempt looks up the grant of its
  /// slot. The cache can't become stale, because only the writer uses it, and the writer makes all
  /// changes.
  private @Nullable Grant last;

  public GrantTable(Session session) {
    this.session = session;
  }

  public @Nullable Grant grant(long slot) {
    Grant known = last;
    if (known == null || known.slot() != slot) {
      known = session.sql(BY_SLOT).number(slot).first(GrantTable::read);
      last = known;
    }
    return known;
  }

  /// Invalidates the cached grant after a change or a rollback.
  public void forget() {
    last = null;
  }

  public List<Grant> all() {
    return session.sql(ALL).all(GrantTable::read);
  }

  public void put(Grant grant) {
    forget();
    session
        .sql(PUT)
        .number(grant.slot())
        .number(grant.epoch())
        .text(String.join("\n", grant.owners()))
        .number(grant.fence())
        .instant(grant.uncertainUntil())
        .instant(grant.claimsAfter())
        .checksum(CheckedTables.SLOT_GRANT)
        .run();
  }

  public void remove(long slot) {
    forget();
    session.sql(REMOVE).number(slot).run();
    session.sql(REMOVE_CLAIMS).number(slot).run();
  }

  public void relinquish(long epoch) {
    forget();
    session.sql(REMOVE_CERTAIN).number(epoch).run();
    session.sql(REMOVE_UNGRANTED_CLAIMS).run();
    for (Grant grant : session.sql(OF_EPOCH).number(epoch).all(GrantTable::read)) {
      put(grant.relinquished());
    }
  }

  public void claim(SlotEntry entry, long fence) {
    session
        .sql(CLAIM)
        .number(entry.slot())
        .number(entry.job())
        .instant(entry.due())
        .number(entry.attempt())
        .number(fence)
        .checksum(CheckedTables.CALL_CLAIM)
        .run();
  }

  public @Nullable Long claimFence(SlotEntry entry) {
    return session
        .sql(FIND_CLAIM)
        .number(entry.slot())
        .number(entry.job())
        .instant(entry.due())
        .number(entry.attempt())
        .first(GrantTable::readFence);
  }

  private static long readFence(Row row) {
    row.verify(CheckedTables.CALL_CLAIM);
    // Skip the four columns of the key.
    for (int i = 0; i < 4; i++) {
      var _ = row.number();
    }
    return row.number();
  }

  private static Grant read(Row row) {
    row.verify(CheckedTables.SLOT_GRANT);
    return new Grant(
        row.number(),
        row.number(),
        owners(row.text()),
        row.number(),
        row.instantOrNull(),
        row.instantOrNull());
  }

  private static List<String> owners(String lines) {
    return lines.isEmpty() ? List.of() : List.of(lines.split("\n"));
  }
}
