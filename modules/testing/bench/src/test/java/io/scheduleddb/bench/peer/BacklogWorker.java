package io.scheduleddb.bench.peer;

import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/// Runs the commands `queues`, `drain` and `stop` of `EverydayWorkload` with the Java worker. The
/// arguments are the URL and the API key, which can be empty.
public final class BacklogWorker {
  private static final int TIMEOUT_SECONDS = 120;

  private final ScheduledDbClient client;
  private final Queue<Worker> workers = new ArrayDeque<>();
  private String queue = "";

  private BacklogWorker(String url, String key) {
    ScheduledDbClient.Builder builder =
        ScheduledDbClient.builder(url).timeLimit(Duration.ofMinutes(1));
    client = (key.isEmpty() ? builder : builder.apiKey(key)).build();
  }

  public static void main(String[] args) throws InterruptedException {
    CommandLoop.serve(new BacklogWorker(args[0], args[1])::run);
  }

  private String run(String name, int[] numbers) throws InterruptedException {
    switch (name) {
      case "queues" -> queue = "backlog-" + numbers[0];
      case "drain" -> drain(numbers[0], numbers[1]);
      case "stop" -> Thread.startVirtualThread(workers.remove()::close);
      default -> throw new IllegalArgumentException("no such command: " + name);
    }
    return "";
  }

  private void drain(int jobs, int concurrency) throws InterruptedException {
    CountDownLatch left = new CountDownLatch(jobs);
    Worker.Builder worker = client.worker(queue).concurrency(concurrency);
    worker.handle("backlog", _ -> left.countDown());
    workers.add(worker.start());
    if (!left.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
      throw new IllegalStateException(left.getCount() + " of " + jobs + " jobs weren't handled");
    }
  }
}
