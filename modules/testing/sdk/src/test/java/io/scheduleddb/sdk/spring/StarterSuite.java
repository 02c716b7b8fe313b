package io.scheduleddb.sdk.spring;

import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.junit.ScheduledDbExtension;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.UUID;
import java.util.function.Supplier;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/// What the starter's tests share.
final class StarterSuite {
  /// The node of the tests that close their applications. Cached contexts need their own.
  static final ScheduledDbExtension NODE = ScheduledDbExtension.startingAt("2027-03-01T00:10:00Z");

  static final int POOL_SIZE = 10;

  private StarterSuite() {}

  static String[] outbox(boolean isEnabled) {
    return new String[] {
      "scheduled-db.outbox.enabled=" + isEnabled, "scheduled-db.outbox.create-table=true"
    };
  }

  static HikariDataSource pool(String url) {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(url);
    pool.setMaximumPoolSize(POOL_SIZE);
    pool.setMinimumIdle(0);
    return pool;
  }

  /// Gives an application without a database the outbox.
  static void addOutbox(AnnotationConfigApplicationContext context) {
    context.registerBean(HikariDataSource.class, () -> pool("jdbc:h2:mem:" + UUID.randomUUID()));
    TestPropertyValues.of(outbox(true)).applyTo(context);
  }

  /// Runs a request as `OpenEntityManagerInViewInterceptor` does. Its first query takes a
  /// connection, which it keeps until it ends.
  static <T> T inView(ApplicationContext context, Supplier<T> request) {
    EntityManagerFactory factory = context.getBean(EntityManagerFactory.class);
    try (EntityManager entities = factory.createEntityManager()) {
      TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entities));
      try {
        entities.createNativeQuery("SELECT 1").getSingleResult();
        return request.get();
      } finally {
        TransactionSynchronizationManager.unbindResource(factory);
      }
    }
  }
}
