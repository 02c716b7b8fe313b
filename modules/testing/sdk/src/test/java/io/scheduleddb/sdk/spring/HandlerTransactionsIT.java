package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.util.StringUtils;

/// Stops and fails handlers in the middle of JPA transactions, on each database.
@Timeout(120)
class HandlerTransactionsIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  @Nested
  class OnPostgreSql extends StopScenarios {
    OnPostgreSql() {
      super(NODE, TestDatabase.POSTGRESQL);
    }
  }

  @Nested
  @Tag("one-boot-release")
  class BehindPgBouncer extends TransactionScenarios {
    BehindPgBouncer() {
      super(NODE, TestDatabase.PGBOUNCER);
    }

    @AfterEach
    void restoreLogLevel() {
      setLogLevel(null);
    }

    private void setLogLevel(LogLevel level) {
      LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.scheduleddb.spring", level);
    }

    @Test
    @ExtendWith(OutputCaptureExtension.class)
    void aStepHasItsIsolationLevelInWhicheverSessionItRuns(CapturedOutput log) throws Exception {
      setLogLevel(LogLevel.WARN);
      var repeatable = new DefaultTransactionDefinition();
      repeatable.setIsolationLevel(TransactionDefinition.ISOLATION_REPEATABLE_READ);
      List<String> levels = new CopyOnWriteArrayList<>();
      submit(
          "job",
          job("plain"),
          job -> {
            // Nested transactions make PgBouncer open several sessions.
            ledger.inNewTransaction(
                job,
                _ -> {
                  level();
                  ledger.inNewTransaction(job, _ -> level());
                });
            for (int i = 0; i < 3; i++) {
              levels.add(
                  transactional.with(repeatable).step(job, "read", String.class, this::level));
            }
          });

      awaitCompleted("job");

      assertEquals(Collections.nCopies(3, "repeatable read"), levels);
      assertEquals(1, StringUtils.countOccurrencesOf(log.getAll(), "REPEATABLE_READ didn't reach"));
    }

    private String level() {
      return jdbc.queryForObject("SHOW transaction_isolation", String.class);
    }
  }

  @Nested
  @Tag("one-boot-release")
  class OnMariaDb extends TransactionScenarios {
    OnMariaDb() {
      super(NODE, TestDatabase.MARIADB);
    }
  }
}
