package io.scheduleddb.spring;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.outbox.Outbox;
import java.sql.SQLException;
import java.time.InstantSource;
import javax.sql.DataSource;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.ResourceTransactionManager;

/**
 * Configures the outbox on the application's primary data source. It deliberately has no other
 * condition: an application that asks for transactions must not start without them.
 */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "scheduled-db.outbox.enabled", havingValue = "true")
final class OutboxConfiguration {
  @Bean
  Outbox scheduledDbOutbox(
      ScheduledDbClient client,
      DataSource dataSource,
      ScheduledDbProperties properties,
      ObjectProvider<InstantSource> clock)
      throws SQLException {
    Outbox outbox =
        Outbox.builder(client, dataSource)
            .table(properties.outbox().table())
            .pollInterval(properties.outbox().pollInterval())
            .clock(clock.getIfUnique(InstantSource::system))
            .build();
    if (properties.outbox().createTable()) {
      outbox.createTable();
    }
    return outbox;
  }

  @Bean
  TransactionalOutbox scheduledDbTransactionalOutbox(
      Outbox outbox,
      DataSource dataSource,
      ScheduledDbProperties properties,
      ObjectProvider<PlatformTransactionManager> managers) {
    boolean hasGlobalTransactions =
        managers.stream().anyMatch(each -> !(each instanceof ResourceTransactionManager));
    TransactionalOutbox transactional =
        new TransactionalOutbox(
            outbox, dataSource, properties.outbox().table(), hasGlobalTransactions);
    managers.forEach(transactional::observe);
    return transactional;
  }
}
