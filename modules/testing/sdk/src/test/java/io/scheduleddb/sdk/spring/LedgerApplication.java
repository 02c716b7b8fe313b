package io.scheduleddb.sdk.spring;

import io.micrometer.observation.ObservationRegistry;
import io.scheduleddb.client.HandlerInterceptor;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.WorkHandler;
import io.scheduleddb.spring.JobHandler;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import jakarta.persistence.PersistenceContext;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import javax.sql.DataSource;
import org.slf4j.MDC;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.orm.jpa.JpaTransactionManager;
import org.springframework.orm.jpa.LocalContainerEntityManagerFactoryBean;
import org.springframework.orm.jpa.persistenceunit.PersistenceManagedTypes;
import org.springframework.orm.jpa.vendor.HibernateJpaVendorAdapter;
import org.springframework.scheduling.annotation.Async;
import org.springframework.scheduling.annotation.EnableAsync;
import org.springframework.transaction.annotation.EnableTransactionManagement;
import org.springframework.transaction.annotation.Isolation;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.annotation.Transactional;

/// A JPA application whose handlers run the code that a test supplies.
@Configuration(proxyBeanMethods = false)
@EnableAsync
@EnableTransactionManagement
@Import({ScheduledDbAutoConfiguration.class, LedgerApplication.Ledger.class})
class LedgerApplication {
  @Entity(name = "ledger_entry")
  static class LedgerEntry {
    @Id String id;
  }

  @Bean
  LocalContainerEntityManagerFactoryBean entityManagerFactory(DataSource dataSource) {
    new JdbcTemplate(dataSource)
        .execute("CREATE TABLE IF NOT EXISTS ledger_entry (id varchar(100) PRIMARY KEY)");
    var factory = new LocalContainerEntityManagerFactoryBean();
    factory.setDataSource(dataSource);
    factory.setJpaVendorAdapter(new HibernateJpaVendorAdapter());
    factory.setManagedTypes(PersistenceManagedTypes.of(LedgerEntry.class.getName()));
    return factory;
  }

  @Bean
  JpaTransactionManager transactionManager(EntityManagerFactory factory) {
    return new JpaTransactionManager(factory);
  }

  @Bean
  ObservationRegistry observations() {
    ObservationRegistry registry = ObservationRegistry.create();
    registry.observationConfig().observationHandler(_ -> true);
    return registry;
  }

  @Bean
  HandlerInterceptor tenant() {
    return (job, next) -> {
      try (var _ = MDC.putCloseable("tenant", "owner of " + MDC.get("jobId"))) {
        next.handle(job);
      }
    };
  }

  static class Ledger {
    private final Map<String, WorkHandler> byJob = new ConcurrentHashMap<>();
    @PersistenceContext private EntityManager entities;

    void define(String jobId, WorkHandler work) {
      byJob.put(jobId, work);
    }

    @Transactional
    void add(String id) {
      LedgerEntry entry = new LedgerEntry();
      entry.id = id;
      entities.persist(entry);
    }

    @Transactional(propagation = Propagation.REQUIRES_NEW)
    void inNewTransaction(JobContext job, WorkHandler work) throws Exception {
      work.handle(job);
    }

    @Transactional(isolation = Isolation.SERIALIZABLE)
    void serializable(Runnable work) {
      work.run();
    }

    @JobHandler("plain")
    void plain(JobContext job) throws Exception {
      byJob.get(job.jobId()).handle(job);
    }

    @JobHandler("transactional")
    @Transactional
    void transactional(JobContext job) throws Exception {
      plain(job);
    }

    @JobHandler("async")
    @Async
    @Transactional
    CompletableFuture<String> async(JobContext job) throws Exception {
      plain(job);
      return CompletableFuture.completedFuture("done");
    }
  }
}
