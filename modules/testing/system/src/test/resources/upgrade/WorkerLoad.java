import io.scheduleddb.client.Execution;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobStatus;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.Outcome;
import io.scheduleddb.client.RetryPolicy;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.outbox.Outbox;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * An application that uses only the worker and outbox API of release 1.1. Its instances share a
 * queue and an outbox table. The arguments are the JDBC URL, its name, the receiver's URL and the
 * nodes' URLs. See ReleasedClients.
 */
public class WorkerLoad {
  private static final Path STOP = Path.of("stop");
  private static final String SHARED_QUEUE = "java-workers";

  private final PGSimpleDataSource database = new PGSimpleDataSource();
  private final String name;
  private final String receiver;
  private final ScheduledDbClient client;
  private final Jobs jobs;
  private final Outbox outbox;

  private WorkerLoad(String[] args) {
    database.setUrl(args[0]);
    name = args[1];
    receiver = args[2];
    client = ScheduledDbClient.of(Arrays.copyOfRange(args, 3, args.length));
    jobs = client.jobs();
    outbox = Outbox.builder(client, database).build();
  }

  public static void main(String[] args) {
    try {
      new WorkerLoad(args).run();
      System.exit(0);
    } catch (Exception | AssertionError e) {
      e.printStackTrace();
      System.exit(1);
    }
  }

  private void run() throws Exception {
    outbox.createTable();
    outbox.start();
    Worker worker =
        client
            .worker(SHARED_QUEUE)
            .heartbeatInterval(Duration.ofSeconds(1))
            .handle(name, WorkerLoad::holdLease)
            .handle("resume", WorkerLoad::resume)
            .handle("large", job -> job.result("x".repeat(3000)))
            .handle("add", WorkerLoad::add)
            .start();
    jobs.create(work(NewJob.in(Duration.ZERO), name + "-long", name));
    for (int round = 0; !Files.exists(STOP); round++) {
      write(name + "-" + round);
      check(name + "-" + round);
      System.out.println("round");
      Thread.sleep(500);
    }
    expect(1, completed(name + "-long").size());
    expect(List.of(), outbox.rejected(10));
    worker.close();
    outbox.close();
  }

  private void write(String id) throws SQLException {
    NewJob first = work(NewJob.in(Duration.ZERO), id + "-first", "resume").concurrencyKey(name);
    try (Connection connection = database.getConnection()) {
      connection.setAutoCommit(false);
      outbox.create(connection, call(NewJob.in(Duration.ZERO), id + "-rolled-back"));
      connection.rollback();
      outbox.create(connection, call(NewJob.in(Duration.ofHours(1)), id + "-cancelled"));
      outbox.create(connection, first);
      outbox.create(connection, work(NewJob.in(Duration.ZERO), id + "-large", "large"));
      outbox.create(connection, work(NewJob.after(id + "-first"), id + "-second", "add"));
      outbox.create(connection, call(NewJob.after(id + "-second", id + "-large"), id + "-last"));
      connection.commit();
      outbox.cancel(connection, id + "-cancelled");
      connection.commit();
    }
    System.out.println("expect " + id + "-last");
  }

  private void check(String id) throws InterruptedException {
    completed(id + "-last");
    expect(2, completed(id + "-first").size());
    expect("42", completed(id + "-second").getLast().responseExcerpt().orElseThrow());
    awaitStatus(id + "-cancelled", JobStatus.CANCELLED);
    expect(false, jobs.find(id + "-rolled-back").isPresent());
  }

  private static NewJob work(NewJob job, String id, String handler) {
    RetryPolicy retry = new RetryPolicy().maxAttempts(3).initialBackoff(Duration.ofMillis(100));
    return job.id(id).queue(SHARED_QUEUE).handler(handler).retry(retry);
  }

  private NewJob call(NewJob job, String id) {
    return job.id(id).webhookUrl(receiver + "/");
  }

  /** Keeps one lease open during the whole upgrade. */
  private static void holdLease(JobContext job) throws InterruptedException {
    for (int second = 0; !Files.exists(STOP); second++) {
      job.saveCheckpoint(second);
      Thread.sleep(1000);
    }
  }

  private static void resume(JobContext job) {
    if (job.attempt() == 1) {
      job.saveCheckpoint(41);
      throw new IllegalStateException("the first attempt always fails");
    }
    job.resultJson(job.checkpointJson().orElseThrow());
  }

  private static void add(JobContext job) {
    job.result(((Number) job.predecessors().getFirst().result()).intValue() + 1);
  }

  /** Waits until a job has completed, and returns the attempts of its only execution. */
  private List<Execution.Attempt> completed(String id) throws InterruptedException {
    awaitStatus(id, JobStatus.COMPLETED);
    List<Execution> executions = jobs.executions(id).toList();
    expect(
        List.of(Outcome.COMPLETED),
        executions.stream().map(it -> it.outcome().orElseThrow()).toList());
    return executions.getFirst().attempts();
  }

  private void awaitStatus(String id, JobStatus status) throws InterruptedException {
    System.out.println("waiting until " + id + " is " + status);
    while (jobs.find(id).filter(job -> job.status() == status).isEmpty()) {
      Thread.sleep(200);
    }
  }

  private static void expect(Object expected, Object actual) {
    if (!Objects.equals(expected, actual)) {
      throw new AssertionError("expected " + expected + ", but got " + actual);
    }
  }
}
