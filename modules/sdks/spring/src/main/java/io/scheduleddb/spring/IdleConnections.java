package io.scheduleddb.spring;

import java.lang.reflect.Method;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Map;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.TransactionAwareDataSourceProxy;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.ClassUtils;

/**
 * Finds a connection that the current thread holds outside a transaction. Taking a second one
 * instead would deadlock once as many threads do that as the pool has connections.
 */
final class IdleConnections {
  private static final Log LOG = LogFactory.getLog(IdleConnections.class);
  private static final String ENTITY_MANAGER_HOLDER =
      "org.springframework.orm.jpa.EntityManagerHolder";
  private static final String SESSION = "org.hibernate.engine.spi.SharedSessionContractImplementor";

  private final DataSource dataSource;
  private final CommitTracker commits;

  /** Takes the data source by which Spring binds connections to threads. */
  IdleConnections(DataSource dataSource, CommitTracker commits) {
    this.dataSource = dataSource;
    this.commits = commits;
  }

  /** Returns a connection on which the caller may commit, and which it must not close, or null. */
  @Nullable Connection find() throws SQLException {
    Connection held = held();
    return held == null || held.isClosed() || held.isReadOnly() ? null : held;
  }

  /** Returns whether the thread may hold a connection that {@link #find} can't return. */
  boolean mayHoldUnusable() throws SQLException {
    // A scope such as NOT_SUPPORTED hides the transaction that it has suspended.
    boolean isScope =
        TransactionSynchronizationManager.isSynchronizationActive()
            && !TransactionSynchronizationManager.isActualTransactionActive();
    return find() == null
        && (isScope || TransactionSynchronizationManager.hasResource(dataSource) || held() != null);
  }

  private @Nullable Connection held() throws SQLException {
    if (TransactionSynchronizationManager.getResource(dataSource) instanceof ConnectionHolder holder
        && holder.getConnectionHandle() != null) {
      // Spring keeps a transaction's connection while its callbacks run.
      Connection bound = holder.getConnection();
      return commits.hasEnded(dataSource) || bound.getAutoCommit() ? bound : null;
    }
    for (Map.Entry<Object, Object> resource :
        TransactionSynchronizationManager.getResourceMap().entrySet()) {
      if (resource.getValue().getClass().getName().equals(ENTITY_MANAGER_HOLDER)) {
        Connection open = ofSession(resource.getKey(), resource.getValue());
        if (open != null) {
          return open;
        }
      }
    }
    return null;
  }

  /** With open-in-view, Hibernate keeps a connection from its first use until the request ends. */
  private @Nullable Connection ofSession(Object factory, Object holder) {
    try {
      Object source = call(factory, "getDataSource");
      if (!dataSource.equals(
          source instanceof TransactionAwareDataSourceProxy proxy
              ? proxy.getTargetDataSource()
              : source)) {
        return null;
      }
      Object entities = call(holder, "getEntityManager");
      Class<?> type = ClassUtils.forName(SESSION, holder.getClass().getClassLoader());
      Object session = entities.getClass().getMethod("unwrap", Class.class).invoke(entities, type);
      Object logical = call(call(session, "getJdbcCoordinator"), "getLogicalConnection");
      return call(logical, "isPhysicallyConnected").equals(true)
              && call(session, "isTransactionInProgress").equals(false)
          ? (Connection) call(logical, "getPhysicalConnection")
          : null;
    } catch (ReflectiveOperationException | RuntimeException e) {
      LOG.debug("The connection of the open EntityManager is not accessible", e);
      return null;
    }
  }

  /** Uses reflection, because the starter is compiled against no release of Hibernate. */
  private static Object call(Object target, String getter) throws ReflectiveOperationException {
    Method method = target.getClass().getMethod(getter);
    return ClassUtils.getPubliclyAccessibleMethodIfPossible(method, target.getClass())
        .invoke(target);
  }
}
