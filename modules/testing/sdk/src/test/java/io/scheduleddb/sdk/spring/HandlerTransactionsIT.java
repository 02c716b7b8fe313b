package io.scheduleddb.sdk.spring;

import io.scheduleddb.junit.ScheduledDbExtension;
import io.scheduleddb.sdk.TestDatabase;
import org.junit.jupiter.api.Nested;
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
