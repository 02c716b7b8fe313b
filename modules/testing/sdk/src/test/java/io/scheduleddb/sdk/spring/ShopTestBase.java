package io.scheduleddb.sdk.spring;

import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import io.scheduleddb.spring.JobDeclarations;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;

/// The base class that the manual recommends. Its subclasses share a cached context.
@Timeout(120)
@SpringBootTest(
    classes = ShopApplication.class,
    properties = {
      "spring.application.name=shop",
      "spring.main.banner-mode=off",
      "logging.level.root=error",
      "spring.jackson.property-naming-strategy=SNAKE_CASE",
      "spring.datasource.hikari.auto-commit=false",
      "spring.flyway.enabled=false",
      "scheduled-db.outbox.table=shop_outbox",
      "scheduled-db.outbox.create-table=true",
      "scheduled-db.outbox.poll-interval=1h"
    })
abstract class ShopTestBase {
  @RegisterExtension
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt("2027-03-01T00:00:00Z");

  private static String database;

  @Autowired ShopApplication.Orders orders;

  @BeforeAll
  static void startDatabase() throws Exception {
    database = TestDatabase.url();
  }

  @DynamicPropertySource
  static void connect(DynamicPropertyRegistry properties) {
    properties.add("scheduled-db.url", NODE::url);
    properties.add("scheduled-db.outbox.enabled", () -> true);
    properties.add("spring.datasource.url", () -> database);
  }

  @BeforeEach
  void declareJobs(@Autowired JobDeclarations declarations) {
    declarations.synchronize();
    orders.events().clear();
  }
}
