package io.scheduleddb.sdk.spring;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.client.StepAction;
import io.scheduleddb.client.StepFailedException;
import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Stops and fails handlers in the middle of JPA transactions, on each database.
@Timeout(120)
class HandlerTransactionsIT {
  @RegisterExtension static final ScheduledDbExtension NODE = StarterSuite.NODE;

  @Nested
  class OnPostgreSql extends StopScenarios {
    OnPostgreSql() {
      super(NODE, TestDatabase.POSTGRESQL);
    }

    @Test
    void aTryThatHangsInAStatementOfABranchRollsBack() throws Exception {
      StepAction hang =
          () -> {
            jdbc.update("INSERT INTO ledger_entry VALUES ('booked')");
            jdbc.execute("SELECT pg_sleep(60)");
          };
      submit(
          "job",
          job("plain").workTimeout(Duration.ofSeconds(6)).set("retry", Map.of("max_attempts", 1)),
          job -> {
            try {
              job.all(() -> transactional.tryStep(job, "book", 1, hang));
            } catch (StepFailedException e) {
              transactional.step(job, "undo", () -> ledger.add("undone"));
            }
          });

      awaitCompleted("job");
      assertEquals(List.of("undone"), entries());
    }
  }

  @Nested
  class BehindPgBouncer extends TransactionScenarios {
    BehindPgBouncer() {
      super(NODE, TestDatabase.PGBOUNCER);
    }
  }

  @Nested
  class OnMariaDb extends TransactionScenarios {
    OnMariaDb() {
      super(NODE, TestDatabase.MARIADB);
    }
  }
}
