package io.scheduleddb.spring;

import io.scheduleddb.client.ScheduledDbClient;
import javax.sql.DataSource;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.sql.init.dependency.DependsOnDatabaseInitialization;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configures exactly-once steps. Like the outbox, they fail the startup without a data source. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProperty(name = "scheduled-db.steps.exactly-once", havingValue = "true")
final class StepRecordsConfiguration {
  @Bean
  @DependsOnDatabaseInitialization
  StepRecordTable scheduledDbStepRecords(
      ScheduledDbClient client,
      DataSource dataSource,
      ScheduledDbProperties properties,
      JobDeclarations declarations) {
    StepRecordTable records = StepRecordTable.open(client, dataSource, properties);
    declarations.onSynchronize(records::cleanUpAll);
    return records;
  }
}
