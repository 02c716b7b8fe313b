package io.scheduleddb.spring;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.outbox.Outbox;
import java.sql.SQLException;
import java.time.InstantSource;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.util.function.SingletonSupplier;

/**
 * Configures the outbox on the application's primary data source. It deliberately has no other
 * condition: an application that asks for transactions must not start without them.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "scheduled-db.outbox.enabled", havingValue = "true")
final class OutboxConfiguration {
  @Bean
  static CommitTracker scheduledDbCommitTracker() {
    return new CommitTracker();
  }

  @Bean
  OutboxClock scheduledDbOutboxClock(
      ScheduledDbClient client,
      ObjectProvider<InstantSource> clock,
      ConfigurableListableBeanFactory beans) {
    return new OutboxClock(
        client,
        SingletonSupplier.of(() -> clock.getIfUnique(InstantSource::system)),
        beans.getBeanClassLoader());
  }

  /** Follows the migrations, because Flyway refuses a schema that has a table but no history. */
  @Bean
  @DependsOnDatabaseInitialization
  Outbox scheduledDbOutbox(
      ScheduledDbClient client,
      DataSource dataSource,
      ScheduledDbProperties properties,
      OutboxClock clock)
      throws SQLException {
    Outbox outbox =
        Outbox.builder(client, dataSource)
            .table(properties.outbox().table())
            .pollInterval(properties.outbox().pollInterval())
            .clock(clock::instant)
            .build();
    if (properties.outbox().createTable()) {
      outbox.createTable();
    }
    return outbox;
  }

  /**
   * Gets the outbox on first use, because an entity listener or a migration may inject the jobs.
   */
  @Bean
  TransactionalOutbox scheduledDbTransactionalOutbox(
      ConfigurableListableBeanFactory beans,
      DataSource dataSource,
      ScheduledDbProperties properties,
      CommitTracker commits,
      OutboxClock clock) {
    return new TransactionalOutbox(
        SingletonSupplier.of(() -> beans.getBean("scheduledDbOutbox", Outbox.class)),
        dataSource,
        properties.outbox().table(),
        commits,
        clock::isTestNode);
  }

  /** Starts sending once all beans exist. */
  @Bean
  SmartInitializingSingleton scheduledDbOutboxStart(
      TransactionalOutbox outbox,
      CommitTracker commits,
      ObjectProvider<PlatformTransactionManager> managers) {
    return () -> {
      // A manager may be in a parent context, or have been registered as a finished object.
      managers.forEach(commits::observe);
      outbox.start();
    };
  }
}
