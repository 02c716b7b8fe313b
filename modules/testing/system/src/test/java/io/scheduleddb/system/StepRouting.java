package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/// Checks that a worker of release 1.1 never gets an execution with steps, which it would repeat.
final class StepRouting {
  private static final String NOW = "\"delay\":\"0s\"";

  /// The ways in which a lease can end so that its execution returns to the queue.
  private static final List<Ending> ENDINGS =
      List.of(
          new Ending("release", "{}"),
          new Ending("fail", "{\"retry_after\":\"0s\"}"),
          new Ending("suspend", "{\"name\":\"sleep\",\"delay\":\"10ms\"}"),
          new Ending("suspend", "{\"delay\":\"1s\"}"),
          new Ending("suspend", "{\"children\":\"parts\"}"));

  private record Ending(String action, String body) {}

  private StepRouting() {}

  /// Asserts that each old worker passes over executions with steps, and runs a job behind them.
  static void assertOldWorkersGetNoSteps(ReleasedClients clients, ServerProcess node)
      throws Exception {
    ApiClient api = node.api();
    for (String queue : clients.lateQueues()) {
      RestWorker worker = new RestWorker(api, queue, true);
      queueExecutionsWithSteps(worker);
      worker.create(queue + "-plain", "run", NOW);
      clients.startLateWorker(queue);
      Await.LONG.untilEquals(
          "the job without steps",
          "completed",
          () -> api.get("/jobs/" + queue + "-plain").json().get("status"));
      for (int i = 0; i < ENDINGS.size(); i++) {
        assertEquals(
            17.0, RestWorker.each(worker.complete("run", 0), "steps", "result").getFirst());
      }
    }
  }

  private static void queueExecutionsWithSteps(RestWorker worker) throws Exception {
    Deque<String> tokens = new ArrayDeque<>();
    for (int i = 0; i < ENDINGS.size(); i++) {
      worker.create(worker.queue() + "-" + i, "run", NOW);
      tokens.add(worker.take("run"));
      worker.report(tokens.getLast(), "step", "{\"name\":\"charge\",\"result\":17}");
    }
    worker.report(
        tokens.getLast(),
        "children",
        "{\"name\":\"parts\",\"jobs\":[{\"key\":\"a\",\"queue\":\"%s\",\"handler\":\"child\"}]}"
            .formatted(worker.queue()));
    for (Ending ending : ENDINGS) {
      worker.report(tokens.remove(), ending.action(), ending.body());
    }
    worker.complete("child", 0);
    Await.LONG.untilEquals(
        "the number of waiting executions",
        (double) ENDINGS.size(),
        () -> worker.api().get("/queues/" + worker.queue()).json().get("waiting"));
  }
}
