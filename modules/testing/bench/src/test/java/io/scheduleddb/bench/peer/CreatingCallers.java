package io.scheduleddb.bench.peer;

import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;

/// Threads that each create one job at a time. The arguments are the URL of a node or of
/// PostgreSQL, the number of threads, and the seconds of warm-up and of measurement. It prints the
/// jobs per second. `scripts/bench client` runs it.
public final class CreatingCallers {
  private static final String RECEIVER = "http://127.0.0.1:9/never-called";
  private static final Duration AHEAD = Duration.ofDays(1);

  private CreatingCallers() {}

  public static void main(String[] args) throws InterruptedException, SQLException {
    int callers = Integer.parseInt(args[1]);
    Runnable create = args[0].startsWith("jdbc:") ? peer(args[0], callers) : client(args[0]);
    LongAdder created = new LongAdder();
    Thread.setDefaultUncaughtExceptionHandler((_, thrown) -> {
      System.out.println(thrown);
      Runtime.getRuntime().halt(1);
    });
    for (int i = 0; i < callers; i++) {
      Thread.ofPlatform()
          .start(() -> {
            while (true) {
              create.run();
              created.increment();
            }
          });
    }
    Thread.sleep(Duration.ofSeconds(Long.parseLong(args[2])));
    long before = created.sum();
    long start = System.nanoTime();
    Thread.sleep(Duration.ofSeconds(Long.parseLong(args[3])));
    System.out.println((created.sum() - before) * 1e9 / (System.nanoTime() - start));
    Runtime.getRuntime().halt(0);
  }

  private static Runnable client(String url) {
    Jobs jobs = ScheduledDbClient.of(url).jobs();
    return () -> jobs.create(NewJob.at(Instant.now().plus(AHEAD)).webhookUrl(RECEIVER));
  }

  /// Gives each caller its own connection, so that PostgreSQL can group all their commits.
  private static Runnable peer(String url, int callers) throws SQLException {
    HikariDataSource database = new HikariDataSource();
    database.setJdbcUrl(url);
    database.setMaximumPoolSize(callers);
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(PeerInstance.TABLE);
    }
    OneTimeTask<String> call = Tasks.oneTime("call", String.class).execute((_, _) -> {});
    SchedulerClient scheduler = SchedulerClient.Builder.create(database, call).build();
    return () ->
        scheduler.scheduleIfNotExists(
            call.instance(UUID.randomUUID().toString(), RECEIVER), Instant.now().plus(AHEAD));
  }
}
