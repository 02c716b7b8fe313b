package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.spring.JobDeclarations;
import io.scheduleddb.spring.ScheduledDbAutoConfiguration;
import io.scheduleddb.spring.ScheduledJob;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestClassOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.ApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.context.bean.override.convention.TestBean;

/// Follows the manual's test setup with two cached contexts, one of which replaces a bean.
@Timeout(300)
@TestClassOrder(ClassOrderer.ClassName.class)
class CachedContextsIT {
  /// CI advances by one day, with a limit that allows no more per execution than a month would.
  private static final int DAYS = Integer.getInteger("test-setup.days", 1);

  private static final int RUNS_PER_DAY = 24 * 12;

  @RegisterExtension
  static final ScheduledDbExtension NODE =
      ScheduledDbExtension.startingAt("2027-03-01T00:01:00Z")
          .withMaxCalls(DAYS * RUNS_PER_DAY + 10);

  record Sweeper(AtomicInteger sweeps) implements Runnable {
    @Override
    @ScheduledJob(id = "sweep", fixedRate = "5m")
    public void run() {
      sweeps.incrementAndGet();
    }
  }

  @Configuration(proxyBeanMethods = false)
  @Import(ScheduledDbAutoConfiguration.class)
  static class Application {
    @Bean
    AtomicInteger sweeps() {
      return new AtomicInteger();
    }

    /// With lazy initialization, the return type hides the annotation.
    @Bean
    Runnable sweeper(AtomicInteger sweeps) {
      return new Sweeper(sweeps);
    }

    @Bean
    @Lazy
    Runnable late() {
      return new Sweeper(new AtomicInteger());
    }
  }

  @SpringBootTest(
      classes = Application.class,
      properties = {
        "spring.main.lazy-initialization=true",
        "spring.main.banner-mode=off",
        "logging.level.root=error"
      })
  abstract static class Base {
    @DynamicPropertySource
    static void connect(DynamicPropertyRegistry properties) {
      properties.add("scheduled-db.url", NODE::url);
    }

    @BeforeEach
    void declareJobs(@Autowired JobDeclarations declarations, @Autowired AtomicInteger sweeps) {
      declarations.synchronize();
      sweeps.set(0);
    }

    @Test
    void onlyThisContextRunsTheJobs(@Autowired AtomicInteger sweeps) {
      NODE.advance(Duration.ofHours(1));
      assertEquals(12, sweeps.get());
    }
  }

  @Nested
  class First extends Base {
    @Test
    void eachExecutionCountsAsOneCall(@Autowired AtomicInteger sweeps) {
      NODE.advance(Duration.ofDays(DAYS));
      assertEquals(DAYS * RUNS_PER_DAY, sweeps.get());
    }
  }

  @Nested
  class SecondWithAReplacedBean extends Base {
    @TestBean AtomicInteger sweeps;

    static AtomicInteger sweeps() {
      return new AtomicInteger();
    }
  }

  @Nested
  class ThirdWithTheFirstContext extends Base {
    @Test
    void reportsAMethodThatAppearsAfterTheStartup(@Autowired ApplicationContext context)
        throws Exception {
      context.getBean("late");
      String health = HealthProbe.of(context);
      assertTrue(health.contains("bean late: its annotated methods don't run"), health);
    }
  }
}
