package io.scheduleddb.spring;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHandle;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.datasource.lookup.AbstractRoutingDataSource;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ReflectionUtils;

/**
 * Notices that code uses a transaction's connection although its routing data source would now
 * choose another database. Confined to the transaction's thread.
 *
 * <p>Spring has no callback for that. But each use begins with a lookup of the connection's holder,
 * which asks it {@link #isVoid}, so this class replaces the holder during a step. A lookup that is
 * followed by a suspension belongs to a new transaction, which gets the right connection.
 */
final class RoutingWatch extends ConnectionHolder {
  private static final Method DETERMINE_TARGET =
      Objects.requireNonNull(
          ReflectionUtils.findMethod(AbstractRoutingDataSource.class, "determineTargetDataSource"));

  private final DataSource key;
  private final ConnectionHolder original;
  private final AbstractRoutingDataSource router;
  private final TransactionConnection connection;

  /** A lazy connection chooses its database with its first statement. */
  private final boolean isLazy;

  private @Nullable Object connected;
  private boolean isWatching;
  private boolean isLastLookupWrong;
  private boolean hasChanged;

  private RoutingWatch(
      DataSource key,
      ConnectionHolder original,
      ConnectionHandle handle,
      AbstractRoutingDataSource router) {
    super(handle);
    this.key = key;
    this.original = original;
    this.router = router;
    connection = new TransactionConnection(handle);
    isLazy = !connection.isConnected();
    connected = target();
    // JPA's manager leaves both flags unset.
    setSynchronizedWithTransaction(original.isSynchronizedWithTransaction());
    setTransactionActive(original.isSynchronizedWithTransaction());
    Date deadline = original.getDeadline();
    if (deadline != null) {
      setTimeoutInMillis(deadline.toInstant().toEpochMilli() - System.currentTimeMillis());
    }
    requested();
  }

  /** Watches each routing data source of the current transaction. */
  static List<RoutingWatch> install() {
    List<RoutingWatch> watches = new ArrayList<>();
    Map.copyOf(TransactionSynchronizationManager.getResourceMap())
        .forEach((key, resource) -> {
          if (key instanceof DataSource source
              && resource instanceof ConnectionHolder holder
              && holder.getConnectionHandle() != null
              && withoutProxies(source) instanceof AbstractRoutingDataSource router) {
            RoutingWatch watch =
                new RoutingWatch(source, holder, holder.getConnectionHandle(), router);
            watch.bind(watch);
            watch.isWatching = true;
            watches.add(watch);
          }
        });
    return watches;
  }

  static DataSource withoutProxies(DataSource source) {
    return source instanceof DelegatingDataSource proxy && proxy.getTargetDataSource() != null
        ? withoutProxies(proxy.getTargetDataSource())
        : source;
  }

  void uninstall() {
    // An EntityManager that the step uses directly makes no lookup.
    hasChanged |= !isLazy && !Objects.equals(connected, target());
    isWatching = false;
    bind(original);
  }

  private void bind(ConnectionHolder holder) {
    TransactionSynchronizationManager.unbindResourceIfPossible(key);
    TransactionSynchronizationManager.bindResource(key, holder);
  }

  boolean hasChanged() {
    return hasChanged || isLastLookupWrong;
  }

  void suspend() {
    isWatching = false;
    isLastLookupWrong = false;
  }

  void resume() {
    isWatching = true;
  }

  @Override
  public boolean isVoid() {
    if (isWatching) {
      hasChanged |= isLastLookupWrong;
      Object target = target();
      if (isLazy && !connection.isConnected()) {
        connected = target;
      }
      isLastLookupWrong = !Objects.equals(connected, target);
    }
    return false;
  }

  private @Nullable Object target() {
    try {
      ReflectionUtils.makeAccessible(DETERMINE_TARGET);
      return ReflectionUtils.invokeMethod(DETERMINE_TARGET, router);
    } catch (RuntimeException noValidKey) {
      return null;
    }
  }

  @Override
  public void setRollbackOnly() {
    original.setRollbackOnly();
  }

  @Override
  public void resetRollbackOnly() {
    original.resetRollbackOnly();
  }

  @Override
  public boolean isRollbackOnly() {
    return original.isRollbackOnly();
  }
}
