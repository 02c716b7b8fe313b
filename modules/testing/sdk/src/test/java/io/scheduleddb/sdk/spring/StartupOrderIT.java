package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledDbJobs;
import io.scheduleddb.spring.TransactionalSteps;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityListeners;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PostPersist;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DelegatingDataSource;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.orm.jpa.SharedEntityManagerCreator;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.transaction.support.TransactionTemplate;

/// Starts Spring Boot's own configuration of Flyway and JPA, with the tables of the starter.
@Timeout(120)
class StartupOrderIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  @Entity(name = "visit")
  @EntityListeners(VisitListener.class)
  static class Visit {
    @Id String id = "visit";
  }

  static class VisitListener {
    private final ScheduledDbJobs jobs;

    VisitListener(ScheduledDbJobs jobs, TransactionalSteps steps) {
      assertNotNull(steps);
      this.jobs = jobs;
    }

    @PostPersist
    void created(Visit visit) {
      jobs.create(NewJob.manual().id(visit.id));
    }
  }

  @EnableAutoConfiguration
  static class Application {
    /// This bean is created before Flyway's, unless it has to wait.
    @Bean
    String early(ScheduledDbJobs jobs) {
      return jobs.create(NewJob.manual().id("early"));
    }

    @Bean
    PersistenceManagedTypes entities() {
      return PersistenceManagedTypes.of(Visit.class.getName());
    }
  }

  @Test
  void anEntityListenerAndAnEarlyBeanCreateJobsAfterTheMigrations(@TempDir Path migrations)
      throws Exception {
    Files.writeString(
        migrations.resolve("V1__visit.sql"), "CREATE TABLE visit (id varchar PRIMARY KEY)");
    try (var context =
        new SpringApplicationBuilder(Application.class)
            .properties(StarterSuite.outbox(true))
            .properties(
                "spring.main.banner-mode=off",
                "logging.level.root=error",
                "spring.data.jpa.repositories.enabled=false",
                "spring.datasource.url=jdbc:h2:mem:visits",
                "spring.flyway.locations=filesystem:" + migrations,
                "scheduled-db.steps.exactly-once=true",
                "scheduled-db.steps.create-table=true",
                "scheduled-db.url=" + NODE.url())
            .run()) {
      context
          .getBean(TransactionTemplate.class)
          .executeWithoutResult(_ ->
              SharedEntityManagerCreator.createSharedEntityManager(
                      context.getBean(EntityManagerFactory.class))
                  .persist(new Visit()));

      assertEquals(
          List.of("early", "visit"),
          NODE.client().jobs().list(new JobFilter()).map(Job::id).sorted().toList());
    }
  }

  @Test
  void exactlyOnceStepsNeedTheTableOfTheManual() throws Exception {
    Matcher manual =
        Pattern.compile("(?s)CREATE TABLE .*?;")
            .matcher(Files.readString(Path.of("../../../docs/sdks/spring-steps.md")));
    assertTrue(manual.find());
    try (var pool = StarterSuite.pool("jdbc:h2:mem:steps")) {
      JdbcTemplate jdbc = new JdbcTemplate(pool);
      assertTrue(
          assertThrows(BeanCreationException.class, () -> startWithRecords(pool))
              .getMessage()
              .contains("needs the table scheduled_db_steps"));
      jdbc.execute(manual.group().replace("PRIMARY KEY", ""));
      assertTrue(
          assertThrows(BeanCreationException.class, () -> startWithRecords(pool))
              .getMessage()
              .contains("has no primary key"));
      jdbc.execute("DROP TABLE scheduled_db_steps; " + manual.group());
      startWithRecords(pool);
    }
  }

  private static void startWithRecords(DataSource pool) {
    DataSource shared = new DelegatingDataSource(pool);
    try (var context = new AnnotationConfigApplicationContext()) {
      TestPropertyValues.of(
              "scheduled-db.url=" + NODE.url(), "scheduled-db.steps.exactly-once=true")
          .applyTo(context);
      context.registerBean(DataSource.class, () -> shared);
      context.registerBean(JdbcTransactionManager.class, () -> new JdbcTransactionManager(shared));
      context.register(ScheduledDbAutoConfiguration.class);
      context.refresh();
    }
  }
}
