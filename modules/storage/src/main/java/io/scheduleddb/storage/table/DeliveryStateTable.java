package io.scheduleddb.storage.table;

import io.scheduleddb.api.delivery.DeliveryState;
import io.scheduleddb.storage.sqlite.Row;
import io.scheduleddb.storage.sqlite.Session;
import io.scheduleddb.storage.sqlite.SqlStatement;
import java.time.Instant;
import java.util.Objects;

/// The cluster-wide delivery pause. The table is empty until the first pause.
public record DeliveryStateTable(Session session) {
  private static final String LOAD = CheckedTables.DELIVERY_STATE.select();
  private static final String STORE = "INSERT OR REPLACE " + CheckedTables.DELIVERY_STATE.into();

  public DeliveryState load() {
    return Objects.requireNonNullElse(
        session.setting(
            DeliveryState.class, "", (it, _) -> it.sql(LOAD).first(DeliveryStateTable::read)),
        DeliveryState.initial());
  }

  private static DeliveryState read(Row row) {
    return row.verify(CheckedTables.DELIVERY_STATE).skip(1).flag()
        ? new DeliveryState.Paused(
            row.instant(), row.textOrNull(), row.number(), row.instantOrNull())
        : new DeliveryState.Active(row.instantOrNull());
  }

  public void store(DeliveryState state) {
    SqlStatement store = session.sql(STORE).number(1);
    switch (state) {
      case DeliveryState.Active(Instant resumedAt) ->
          store.flag(false).instant(resumedAt).nothing().nothing().nothing();
      case DeliveryState.Paused(Instant since, String reason, long term, Instant startedUntil) ->
          store.flag(true).instant(since).text(reason).number(term).instant(startedUntil);
    }
    store.checksum(CheckedTables.DELIVERY_STATE).run();
    session.noteSettingsChange();
  }
}
