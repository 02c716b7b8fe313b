package io.scheduleddb.storage;

import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.storage.sqlite.LongReads;
import io.scheduleddb.storage.sqlite.Schema;
import io.scheduleddb.storage.table.ContentHash;
import io.scheduleddb.storage.table.IntegrityCheck;
import io.scheduleddb.storage.table.MetaTable;
import java.util.Objects;

/// A point-in-time view of the store: a read transaction in a dedicated session. One thread at a
/// time.
final class SqliteFrozenState implements FrozenState {
  private final LongReads.LongRead read;
  private final Runnable onClose;
  private final LogPosition position;
  private final int schema;
  private boolean closed;

  /// @param onClose called when this is closed
  SqliteFrozenState(LongReads.LongRead read, Runnable onClose) {
    this.read = read;
    this.onClose = onClose;
    try {
      // The first read begins the transaction.
      position = read.use(session -> Objects.requireNonNull(MetaTable.position(session)));
      schema = read.use(Schema::version);
    } catch (RuntimeException | Error e) {
      read.close();
      throw e;
    }
  }

  @Override
  public LogPosition position() {
    return position;
  }

  @Override
  public int schema() {
    return schema;
  }

  @Override
  public String hash() {
    return read.use(ContentHash::of);
  }

  @Override
  public void verify() {
    read.use(session -> {
      IntegrityCheck.verify(session);
      return true;
    });
  }

  @Override
  public void verifyPages() {
    read.use(session -> {
      IntegrityCheck.verifyPages(session);
      return true;
    });
  }

  @Override
  public void close() {
    if (!closed) {
      closed = true;
      try {
        read.close();
      } finally {
        onClose.run();
      }
    }
  }
}
