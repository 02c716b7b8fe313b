package io.scheduleddb.sdk.contract;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.sdk.spring.HealthProbe;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;

/// The Spring worker of [WorkerContractIT].
@ImportAutoConfiguration(ScheduledDbAutoConfiguration.class)
public class ContractApplication {
  public static void main(String[] arguments) {
    SpringApplication.run(
        ContractApplication.class,
        "--scheduled-db.url=" + System.getenv("SCHEDULED_DB_URL"),
        "--spring.docker.compose.enabled=false",
        "--scheduled-db.queue=spring",
        "--scheduled-db.worker.concurrency=4",
        "--scheduled-db.worker.shutdown-timeout=0s");
  }

  @Bean
  ContractHandlers handlers(ScheduledDbClient client, ApplicationContext context) {
    return new ContractHandlers(client, "spring", () -> HealthProbe.of(context));
  }
}
