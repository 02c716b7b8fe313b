package io.scheduleddb.system;

import io.scheduleddb.client.ChildGroup;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.Worker;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;

/// The worker process of [FanOutIT]. Its arguments are the number of children and the URLs of the
/// nodes.
public final class FanOutWorker {
  private FanOutWorker() {}

  public static void main(String[] arguments) throws InterruptedException {
    int count = Integer.parseInt(arguments[0]);
    ScheduledDbClient client =
        ScheduledDbClient.of(Arrays.copyOfRange(arguments, 1, arguments.length));
    try (Worker _ =
        client
            .worker("sync")
            .concurrency(32)
            .handle("parent", job -> fanOut(job, count))
            .handle("child", FanOutWorker::child)
            .start()) {
      Thread.currentThread().join();
    }
  }

  private static void fanOut(JobContext job, int count) throws Exception {
    int total = job.step("count", Integer.class, () -> count);
    Map<String, NewJob> children = new LinkedHashMap<>();
    for (int i = 0; i < total; i++) {
      children.put(
          "account-" + i,
          NewJob.now().handler("child").heartbeatTimeout(Duration.ofSeconds(5)).payload(i));
    }
    ChildGroup group = job.children("sync", children);
    long sum = group.results().mapToLong(child -> child.result(Long.class)).sum();
    job.result(group.total() + " " + group.completed() + " " + sum);
  }

  private static void child(JobContext job) throws InterruptedException {
    // Keeps the children from finishing before the processes are killed.
    Await.pause(Duration.ofMillis(100));
    job.result(job.payload(Long.class));
  }
}
