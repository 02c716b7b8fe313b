package io.scheduleddb.sdk.contract;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.AsyncJobs;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.spring.JobHandler;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// The handlers of the Java and Spring workers. Those of the others are in `src/test/contract`.
public class ContractHandlers {
  private final ScheduledDbClient client;
  private final String queue;
  private final Callable<String> health;

  ContractHandlers(ScheduledDbClient client, String queue, Callable<String> health) {
    this.client = client;
    this.queue = queue;
    this.health = health;
  }

  /// Runs the plain Java worker.
  public static void main(String[] arguments) {
    var client = ScheduledDbClient.of(System.getenv("SCHEDULED_DB_URL"));
    var worker = new CompletableFuture<Worker>();
    var handlers =
        new ContractHandlers(
            client, "java", () -> "abandonedHandlers=" + worker.get().abandonedHandlers().size());
    worker.complete(
        client
            .worker("java")
            .concurrency(4)
            .shutdownTimeout(Duration.ZERO)
            .handle("quick", handlers::quick)
            .handle("obey", handlers::obey)
            .handle("hang", handlers::hang)
            .handle("flood", handlers::flood)
            .handle("await", _ -> handlers.await())
            .handle("health", handlers::health)
            .handle("saturate", handlers::saturate)
            .handle("create", _ -> handlers.create())
            .handle("script", handlers::script)
            .start());
    Runtime.getRuntime().addShutdownHook(new Thread(worker.join()::close));
  }

  static void record(JobContext job, String event) throws IOException {
    Files.writeString(
        Path.of("events"),
        job.jobId() + " " + job.attempt() + " " + event + "\n",
        StandardOpenOption.APPEND);
  }

  @JobHandler("quick")
  public void quick(JobContext job) throws IOException {
    record(job, "started");
  }

  /// Saves a checkpoint, and runs until it is stopped.
  @JobHandler("obey")
  public void obey(JobContext job) throws Exception {
    job.saveCheckpoint("page 3");
    job.log("waiting for the lock");
    record(job, "started");
    try {
      new CountDownLatch(1).await();
    } finally {
      record(job, "stopped");
    }
  }

  /// Ignores its stop signal, and fails once the file `release` exists.
  @JobHandler("hang")
  public void hang(JobContext job) throws IOException {
    record(job, "started");
    while (!Files.exists(Path.of("release"))) {
      new CompletableFuture<>().completeOnTimeout(true, 100, TimeUnit.MILLISECONDS).join();
    }
    throw new IllegalStateException("released");
  }

  /// Fails, and makes the worker print more than a pipe holds.
  @JobHandler("flood")
  public void flood(JobContext job) {
    for (int i = 1; i <= 500; i++) {
      job.log("" + i);
    }
    throw new IllegalStateException("FATAL: disk full" + " ".repeat(1 << 20));
  }

  /// Triggers another job and waits for its outcome.
  @JobHandler("await")
  public void await() {
    String id = queue + "-awaited";
    client.executions().await(id, client.jobs().trigger(id).executionId(), Duration.ofMinutes(5));
  }

  @JobHandler("script")
  public void script(JobContext job) throws Exception {
    ScriptInterpreter.handle(job);
  }

  @JobHandler("health")
  public void health(JobContext job) throws Exception {
    job.result(health.call());
  }

  /// Occupies all connections of the client, and continues as `obey`.
  @JobHandler("saturate")
  public void saturate(JobContext job) throws Exception {
    for (int i = 0; i < 70; i++) {
      var _ = client.sendAsync(ApiRequest.get("/jobs/stall").timeLimit(Duration.ofMinutes(5)));
    }
    obey(job);
  }

  /// Creates jobs with one key in three ways, without waiting in between.
  @JobHandler("create")
  public void create() {
    AsyncJobs jobs = client.jobs().async();
    List<CompletableFuture<?>> calls = new ArrayList<>();
    for (int i = 0; i < 60; i++) {
      String id = queue + "-ordered-" + i;
      NewJob job =
          NewJob.in(Duration.ZERO).id(id).queue(queue).handler("quick").concurrencyKey("k");
      calls.add(
          switch (i) {
            case 45 -> jobs.replace(id, job);
            case 50 -> jobs.createAll(List.of(job));
            default -> jobs.create(job);
          });
    }
    calls.forEach(CompletableFuture::join);
  }
}
