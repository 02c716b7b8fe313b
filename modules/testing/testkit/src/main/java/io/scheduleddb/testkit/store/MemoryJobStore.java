package io.scheduleddb.testkit.store;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.log.FrozenState;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.store.JobStore;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// A store backed by sorted maps. Not thread-safe.
///
/// The store records every change, so that it can roll back a failed transaction and simulate the
/// loss of committed transactions. See [#cutPower].
public final class MemoryJobStore implements JobStore {
  private final Files files;
  private final MemoryReader reader = new MemoryReader(this);

  /// The transactions that a power cut can lose, oldest first.
  private final List<List<MapChange<?, ?>>> unsafe = new ArrayList<>();

  private Tables tables = new Tables();
  private @Nullable List<MapChange<?, ?>> open;

  /// A stand-in for the file system. It maps paths to copies of stores.
  public static final class Files {
    private final Map<Path, Tables> content = new HashMap<>();

    /// Creates an empty file system.
    public Files() {}
  }

  public MemoryJobStore(Files files) {
    this.files = files;
  }

  @Override
  public LogPosition applied() {
    return committed(MemoryReader::applied);
  }

  @Override
  public <R> R write(Function<Writer, R> work) {
    Invariant.check(open == null, "one writer at a time", this);
    List<MapChange<?, ?>> changes = new ArrayList<>();
    MemoryWriter writer = new MemoryWriter(tables, changes);
    open = changes;
    boolean done = false;
    try {
      R result = work.apply(writer);
      unsafe.add(changes);
      done = true;
      return result;
    } finally {
      if (!done) {
        undo(changes);
      }
      writer.close();
      open = null;
    }
  }

  /// Reads the committed state. Within a transaction, it temporarily undoes the pending changes.
  <T extends @Nullable Object> T committed(Function<Tables, T> read) {
    List<MapChange<?, ?>> changes = open;
    if (changes == null) {
      return read.apply(tables);
    }
    undo(changes);
    try {
      return read.apply(tables);
    } finally {
      changes.forEach(MapChange::redo);
    }
  }

  private static void undo(List<MapChange<?, ?>> changes) {
    changes.reversed().forEach(MapChange::undo);
  }

  @Override
  public Reader reader() {
    return reader;
  }

  @Override
  public LogPosition checkpoint() {
    unsafe.clear();
    return applied();
  }

  /// Returns how many transactions a power cut can lose.
  public int unsafe() {
    return unsafe.size();
  }

  /// Simulates a power cut: undoes the newest `lost` transactions, but none from before the last
  /// [#checkpoint].
  public void cutPower(int lost) {
    for (int i = Math.min(lost, unsafe.size()); i > 0; i--) {
      undo(unsafe.removeLast());
    }
  }

  @Override
  public LogPosition copyTo(Path file) {
    files.content.put(file, tables.copy());
    return applied();
  }

  @Override
  public void replaceWith(Path file) {
    tables = Objects.requireNonNull(files.content.remove(file), "no copy of a store");
    unsafe.clear();
  }

  @Override
  public FrozenState freeze() {
    return new FrozenTables(applied(), tables.copy());
  }

  private record FrozenTables(LogPosition position, Tables tables) implements FrozenState {
    @Override
    public int schema() {
      return 1;
    }

    @Override
    public String hash() {
      return tables.hash();
    }

    @Override
    public void close() {}
  }

  @Override
  public void close() {}
}
