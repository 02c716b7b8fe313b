package io.scheduleddb.bench.peer;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.UUID;
import java.util.function.IntConsumer;

/// Schedules tasks with db-scheduler for `VersusScenario`. The arguments are the URL of PostgreSQL
/// and the number of callers.
public final class DbSchedulerWorkloads {
  private DbSchedulerWorkloads() {}

  public static void main(String[] args) throws InterruptedException, SQLException {
    HikariDataSource database = new HikariDataSource();
    database.setJdbcUrl(args[0]);
    // Each caller has its own connection, so that PostgreSQL can group all their commits.
    database.setMaximumPoolSize(Integer.parseInt(args[1]));
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(PeerInstance.TABLE);
    }
    OneTimeTask<String> call = Tasks.oneTime("call", String.class).execute((_, _) -> {});
    SchedulerClient scheduler = SchedulerClient.Builder.create(database, call).build();
    IntConsumer create =
        _ ->
            scheduler.scheduleIfNotExists(
                call.instance(UUID.randomUUID().toString(), Callers.RECEIVER), Callers.tomorrow());
    CommandLoop.serve((_, numbers) -> {
      Callers.start(numbers[0], numbers[1], create).join();
      return "";
    });
  }
}
