package io.scheduleddb.sdk.failover;

import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;

/// The Java application of [ServiceFailoverSoak]. [Application] describes its output.
public final class JavaApplication {
  private JavaApplication() {}

  public static void main(String[] arguments) throws InterruptedException {
    var client = ScheduledDbClient.of(System.getenv("SCHEDULED_DB_URL"));
    var _ = client.worker("java").handle("plain", job -> record("ran", job.jobId())).start();
    while (true) {
      Thread.startVirtualThread(() -> enqueue(client));
      Thread.sleep(250);
    }
  }

  private static void enqueue(ScheduledDbClient client) {
    try {
      record("enqueued", client.jobs().enqueue(NewJob.now().queue("java").handler("plain")).id());
    } catch (RuntimeException e) {
      record("threw", e.toString());
    }
  }

  private static void record(String event, String detail) {
    System.out.println(System.currentTimeMillis() + " " + event + " " + detail);
  }
}
