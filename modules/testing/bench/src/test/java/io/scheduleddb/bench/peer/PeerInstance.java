package io.scheduleddb.bench.peer;

import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.task.TaskInstance;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import com.zaxxer.hikari.HikariDataSource;
import io.scheduleddb.api.delivery.CallSender;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.Target;
import io.scheduleddb.delivery.CallSenderOptions;
import io.scheduleddb.delivery.HttpCallSender;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A db-scheduler application that makes HTTP calls when they are due. Its argument is the database
/// URL, and each input line schedules a number of calls. `scripts/bench` runs it. It is in the test
/// sources only to keep its libraries out of the product.
public final class PeerInstance {
  /// The number of concurrent calls; four times as many are locked in advance. This was the fastest
  /// configuration that was tested.
  private static final int THREADS = 100;

  private static final int CONNECTIONS = 20;

  /// The schema that db-scheduler requires.
  static final String TABLE =
      """
      CREATE TABLE IF NOT EXISTS scheduled_tasks (
        task_name text, task_instance text, task_data bytea, execution_time timestamptz,
        picked boolean NOT NULL, picked_by text, last_success timestamptz, last_failure timestamptz,
        consecutive_failures int, last_heartbeat timestamptz, version bigint NOT NULL,
        priority smallint, state text, PRIMARY KEY (task_name, task_instance));
      CREATE INDEX IF NOT EXISTS due ON scheduled_tasks (execution_time);
      CREATE INDEX IF NOT EXISTS heartbeat ON scheduled_tasks (last_heartbeat)\
      """;

  private final CallSender callSender =
      new HttpCallSender(CallSenderOptions.defaults("bench", InstantSource.system()));
  private final OneTimeTask<String> call =
      Tasks.oneTime("call", String.class)
          .execute((instance, _) -> call(instance.getId(), instance.getData()));
  private final Scheduler scheduler;

  private PeerInstance(HikariDataSource database) {
    scheduler =
        Scheduler.create(database, call)
            .threads(THREADS)
            .pollUsingLockAndFetch(0.5, 4)
            .pollingInterval(Duration.ofMillis(100))
            .build();
  }

  public static void main(String[] args) throws IOException, SQLException {
    HikariDataSource database = new HikariDataSource();
    database.setJdbcUrl(args[0]);
    database.setMaximumPoolSize(CONNECTIONS);
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(TABLE);
    }
    PeerInstance instance = new PeerInstance(database);
    instance.scheduler.start();
    System.out.println("ready");
    BufferedReader orders =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String order = orders.readLine(); order != null; order = orders.readLine()) {
      instance.schedule(order.split(" ", 4));
      System.out.println("ready");
    }
    System.exit(0);
  }

  /// Schedules calls. `order` holds the id prefix, the count, the due time and the URL.
  private void schedule(String[] order) {
    Instant due = Instant.ofEpochMilli(Long.parseLong(order[2]));
    Stream<TaskInstance<?>> calls =
        IntStream.range(0, Integer.parseInt(order[1]))
            .mapToObj(i -> call.instance(order[0] + i, order[3]));
    scheduler.scheduleBatch(calls, due);
  }

  private void call(String id, String url) {
    CountDownLatch over = new CountDownLatch(1);
    Target.Http target =
        new Target.Http(url, "POST", List.of(), null, Target.Body.ENVELOPE, Duration.ofSeconds(30));
    callSender.deliver(
        new CallSender.Delivery(new JobId(id), false, target, Instant.EPOCH, 1, id, 1, null),
        _ -> over.countDown());
    try {
      over.await();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
