package io.scheduleddb.server.data;

import io.scheduleddb.cluster.node.MembershipState;
import io.scheduleddb.cluster.node.MembershipStateStore;
import io.scheduleddb.server.config.InvalidSettingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.UnaryOperator;

/// The file `standing.properties` in the data directory. It records this node's membership status,
/// whether this node has started its log, which node it endorsed as the founder while the cluster
/// was forming, and when it founded the cluster.
public final class MembershipStateFile implements MembershipStateStore {
  private static final String LOG_STARTED = "log_started";
  private static final String FOUNDED = "founded";

  private final DurableProperties file;
  private volatile MembershipState state;
  private volatile boolean logStarted;
  private volatile long foundedSeconds;

  /// @param otherwise the state to use if none is stored
  /// @throws InvalidSettingException if the file is damaged
  MembershipStateFile(DurableProperties file, MembershipState otherwise) throws IOException {
    this.file = file;
    if (!file.exists()) {
      state = otherwise;
      return;
    }
    Properties stored = file.read();
    try {
      state = read(file, stored);
      logStarted = stored.containsKey(LOG_STARTED) && readBoolean(file, stored, LOG_STARTED);
      foundedSeconds = Long.parseLong(stored.getProperty(FOUNDED, "0"));
    } catch (IllegalArgumentException | IllegalStateException e) {
      throw new InvalidSettingException(file.file() + " is damaged: " + e.getMessage());
    }
  }

  private static MembershipState read(DurableProperties file, Properties stored) {
    String cluster = stored.getProperty("cluster");
    return new MembershipState(
        stored.getProperty("endorses"),
        cluster == null ? null : UUID.fromString(cluster),
        readBoolean(file, stored, "founder"),
        Integer.parseInt(file.require(stored, "awaited")),
        readBoolean(file, stored, "member"),
        readBoolean(file, stored, "removed"));
  }

  private static boolean readBoolean(DurableProperties file, Properties stored, String name) {
    return switch (file.require(stored, name)) {
      case "true" -> true;
      case "false" -> false;
      default -> throw new IllegalArgumentException(name + " is neither true nor false");
    };
  }

  @Override
  public MembershipState standing() {
    return state;
  }

  /// Returns the Unix time at which this node founded its cluster with an empty store. It is 0 if
  /// the node joined the cluster, or if a restore or a recovery created it.
  public long foundedSeconds() {
    return foundedSeconds;
  }

  private long foundedSeconds(MembershipState next) {
    if (Objects.equals(next.cluster(), state.cluster())) {
      return foundedSeconds;
    }
    // The node of a restore or a recovery is a member from the start.
    return next.founder() && !next.member() ? Instant.now().getEpochSecond() : 0;
  }

  /// Returns whether this node's log may contain entries that the node has acknowledged. That can
  /// be true even before the node's membership is confirmed: a founder accepts jobs as soon as it
  /// leads, and a joining node votes as soon as it is added.
  boolean hasStartedLog() {
    return logStarted || state.member();
  }

  /// Durably records that the log exists. Called before the node serves requests or asks to join a
  /// cluster.
  public synchronized void markLogStarted() {
    if (!hasStartedLog()) {
      logStarted = true;
      store(state);
    }
  }

  @Override
  public synchronized void update(UnaryOperator<MembershipState> change) {
    store(change.apply(state));
  }

  /// Replaces the stored state unconditionally and durably.
  public synchronized void store(MembershipState next) {
    Map<String, String> values = new TreeMap<>();
    if (next.endorses() != null) {
      values.put("endorses", next.endorses());
    }
    if (next.cluster() != null) {
      values.put("cluster", next.cluster().toString());
    }
    values.put("founder", Boolean.toString(next.founder()));
    values.put("awaited", Integer.toString(next.awaited()));
    values.put("member", Boolean.toString(next.member()));
    values.put("removed", Boolean.toString(next.removed()));
    values.put(LOG_STARTED, Boolean.toString(logStarted || next.member()));
    long founded = foundedSeconds(next);
    values.put(FOUNDED, Long.toString(founded));
    try {
      file.write(values);
    } catch (IOException e) {
      throw new UncheckedIOException(file.file() + " can't be written", e);
    }
    foundedSeconds = founded;
    state = next;
  }
}
