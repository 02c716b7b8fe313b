package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.testkit.cluster.ServerProcess;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Half-finished graphs with open leases, which are begun in one phase of an upgrade and finished
/// in another.
///
/// Each is a diamond in its own queue. The root and the left branch have completed. The right
/// branch is leased, has a checkpoint, and holds a concurrency key for which another job waits.
///
/// @param tokens the token of the open lease in each queue
/// @param waits the resumable jobs that are open too
record OpenGraphs(Map<String, String> tokens, OpenWaits waits) {
  /// Begins a one-time graph and a triggered run of a manual one.
  static OpenGraphs begin(ServerProcess node, String name) throws Exception {
    RestWorker once = new RestWorker(node.api(), name + "-once", false);
    RestWorker manual = new RestWorker(node.api(), name + "-manual", false);
    once.create(once.queue() + "-root", "root", "\"delay\":\"0s\"");
    manual.create(manual.queue() + "-root", "root", "\"manual\":true");
    createDependents(once);
    createDependents(manual);
    manual.post("/jobs/" + manual.queue() + "-root/trigger", "{}");
    return new OpenGraphs(
        Map.of(once.queue(), runHalf(once), manual.queue(), runHalf(manual)),
        OpenWaits.begin(node, name + "-waits"));
  }

  private static void createDependents(RestWorker worker) throws Exception {
    String queue = worker.queue();
    String after = "\"after\":[\"" + queue + "-root\"],";
    worker.create(queue + "-left", "left", after + "\"overlap_policy\":\"skip\"");
    worker.create(
        queue + "-right",
        "right",
        after + "\"concurrency_key\":\"key\",\"work_timeout\":\"1h\",\"heartbeat_timeout\":\"1h\"");
    worker.create(
        queue + "-join", "join", "\"after\":[\"%s-left\",\"%1$s-right\"]".formatted(queue));
  }

  private static String runHalf(RestWorker worker) throws Exception {
    worker.complete("root", 1);
    worker.complete("left", 2);
    String token = worker.take("right");
    worker.report(token, "heartbeat", "{\"checkpoint\":7}");
    worker.create(
        worker.queue() + "-behind", "behind", "\"delay\":\"0s\",\"concurrency_key\":\"key\"");
    return token;
  }

  /// Asserts that the leases are still valid and that the graphs continue where they stopped.
  void finish(ServerProcess node) throws Exception {
    for (Map.Entry<String, String> open : tokens.entrySet()) {
      finish(new RestWorker(node.api(), open.getKey(), false), open.getValue());
    }
    waits.finish(node);
  }

  private static void finish(RestWorker worker, String token) throws Exception {
    // An application may repeat its requests whenever it starts.
    createDependents(worker);
    assertIdle(worker);
    worker.report(token, "heartbeat", "{}");
    assertEquals(true, worker.report(token, "fail", "{\"retry_after\":\"0s\"}").get("applied"));
    Map<String, @Nullable Object> retry = worker.complete("right", 3);
    assertEquals(2.0, retry.get("attempt"));
    assertEquals(7.0, retry.get("checkpoint"));
    assertEquals(List.of(1.0), RestWorker.each(retry, "after", "result"));
    assertEquals(List.of(2.0, 3.0), RestWorker.each(worker.complete("join", 4), "after", "result"));
    worker.complete("behind", 5);
    assertIdle(worker);
  }

  private static void assertIdle(RestWorker worker) throws Exception {
    for (String handler : List.of("root", "left", "right", "join", "behind")) {
      worker.assertNoWork(handler);
    }
  }
}
