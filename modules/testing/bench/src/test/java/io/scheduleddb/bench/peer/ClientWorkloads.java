package io.scheduleddb.bench.peer;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Runs the workloads of `VersusScenario` with the Java client. The argument is the node's URL.
public final class ClientWorkloads {
  private final ScheduledDbClient client;
  private final AtomicInteger handled = new AtomicInteger();

  private ClientWorkloads(String url) {
    client = ScheduledDbClient.builder(url).timeLimit(Duration.ofMinutes(1)).build();
  }

  public static void main(String[] args) throws InterruptedException {
    CommandLoop.serve(new ClientWorkloads(args[0])::run);
  }

  private String run(String name, int[] numbers) throws InterruptedException {
    int jobs = numbers[0];
    switch (name) {
      case "enqueue" -> Callers.start(jobs, numbers[1], this::enqueueReceipt).join();
      case "create-later" ->
          Callers.start(jobs, numbers[1], _ -> client.jobs().create(webhook())).join();
      case "enqueue-later" ->
          Callers.start(jobs, numbers[1], _ -> client.jobs().enqueue(webhook())).join();
      case "drain" -> drain(jobs, numbers[1], _ -> {});
      case "both" -> {
        Callers callers = Callers.start(jobs, numbers[1], this::enqueueReceipt);
        drain(jobs, numbers[2], _ -> {});
        callers.join();
      }
      case "lateness" -> {
        return lateness(jobs, numbers[1], numbers[2]);
      }
      default -> throw new IllegalArgumentException("no such workload: " + name);
    }
    return "";
  }

  private static NewJob webhook() {
    return NewJob.at(Callers.tomorrow()).webhookUrl(Callers.RECEIVER);
  }

  private void enqueueReceipt(int order) {
    String email = "customer-" + order + "@example.com";
    Object payload =
        Map.of("order", order, "email", email, "template", "receipt", "locale", "en-US");
    enqueue(NewJob.now().payload(payload));
  }

  private void enqueue(NewJob job) {
    client.jobs().enqueue(job.queue("bench").handler("noop"));
  }

  private void drain(int jobs, int concurrency, Consumer<JobContext> handler)
      throws InterruptedException {
    int expected = handled.get() + jobs;
    CountDownLatch left = new CountDownLatch(jobs);
    Worker.Builder worker = client.worker("bench").concurrency(concurrency);
    worker.handle(
        "noop",
        job -> {
          handler.accept(job);
          handled.incrementAndGet();
          left.countDown();
        });
    try (Worker _ = worker.start()) {
      left.await();
    }
    ApiRequest count = ApiRequest.get("/jobs?status=completed&limit=1");
    long completed = client.send(count).json().integer("total").orElseThrow();
    if (handled.get() != expected || completed != expected) {
      throw new IllegalStateException(
          "%d jobs were created, %d handled and %d completed"
              .formatted(expected, handled.get(), completed));
    }
  }

  private String lateness(int jobs, int rate, int concurrency) throws InterruptedException {
    Instant first = Instant.now().plusMillis(1_000 + jobs / 2).truncatedTo(ChronoUnit.MILLIS);
    Callers.start(jobs, 64, i -> enqueue(NewJob.at(first.plusMillis(i * 1_000L / rate)))).join();
    if (Instant.now().isAfter(first)) {
      throw new IllegalStateException("the first job was due before the last was created");
    }
    Queue<Long> micros = new ConcurrentLinkedQueue<>();
    drain(
        jobs,
        concurrency,
        job -> micros.add(ChronoUnit.MICROS.between(job.scheduledAt(), Instant.now())));
    return micros.stream().map(String::valueOf).collect(Collectors.joining(" "));
  }
}
