package io.scheduleddb.sdk.outbox;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.outbox.Outbox;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CountDownLatch;
import org.springframework.jdbc.datasource.DriverManagerDataSource;

/// Creates one job through an outbox, and stalls at a given step so that a test can kill it there.
/// The arguments are the step, the JDBC URL, the node's URL, the receiver's URL and the time.
public final class StallingApplication {
  enum Step {
    BEFORE_THE_COMMIT,
    AFTER_THE_COMMIT,
    ROW_LOCKED,
    REQUEST_ANSWERED,
    ROW_DELETED;

    String table() {
      return "killed_" + ordinal();
    }
  }

  private static Step stallAt;
  private static boolean hasDeleted;

  private StallingApplication() {}

  public static void main(String[] args) throws Exception {
    stallAt = Step.valueOf(args[0]);
    DriverManagerDataSource observed =
        new DriverManagerDataSource(args[1]) {
          @Override
          public Connection getConnection() throws SQLException {
            return observed(super.getConnection());
          }
        };
    Outbox outbox =
        Outbox.builder(ScheduledDbClient.of(args[2]), observed)
            .table(stallAt.table())
            .clock(() -> Instant.parse(args[4]))
            .build();
    try (Connection connection = new DriverManagerDataSource(args[1]).getConnection()) {
      connection.setAutoCommit(false);
      outbox.create(connection, NewJob.in(Duration.ofHours(1)).webhookUrl(args[3]));
      reached(Step.BEFORE_THE_COMMIT);
      connection.commit();
      reached(Step.AFTER_THE_COMMIT);
    }
    outbox.flush();
  }

  private static Connection observed(Connection connection) {
    return (Connection)
        Proxy.newProxyInstance(
            StallingApplication.class.getClassLoader(),
            new Class<?>[] {Connection.class},
            (_, method, arguments) -> {
              String sql = method.getName().equals("prepareStatement") ? (String) arguments[0] : "";
              if (sql.contains("FOR UPDATE") && stallAt == Step.ROW_LOCKED) {
                connection
                    .createStatement()
                    .execute("SELECT FROM " + stallAt.table() + " FOR UPDATE");
                reached(Step.ROW_LOCKED);
              } else if (sql.startsWith("DELETE")) {
                reached(Step.REQUEST_ANSWERED);
                hasDeleted = true;
              } else if (hasDeleted && method.getName().equals("commit")) {
                reached(Step.ROW_DELETED);
              }
              return method.invoke(connection, arguments);
            });
  }

  private static void reached(Step step) throws InterruptedException {
    if (step == stallAt) {
      System.out.println("stalled");
      new CountDownLatch(1).await();
    }
  }
}
