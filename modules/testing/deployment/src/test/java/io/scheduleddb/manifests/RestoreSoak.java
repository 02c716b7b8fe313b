package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.Network;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import io.scheduleddb.testkit.receiver.Behavior;
import io.scheduleddb.testkit.receiver.Received;
import io.scheduleddb.testkit.receiver.Receiver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Kills leaders and the backup pod under load, and then destroys the cluster. It is restored
/// twice: from the archiver's directory, and from S3 alone. `scripts/soak restore` runs this test.
@Timeout(3600)
class RestoreSoak {
  private static final Path IMAGE =
      Path.of(System.getProperty(ServerProcess.IMAGE)).toAbsolutePath();
  private static final int KILLS = Integer.getInteger("soak.kills", 10);
  private static final int JOBS_PER_SECOND = Integer.getInteger("soak.rate", 100);
  private static final Duration TIMEOUT = Duration.ofMinutes(5);
  private static final Duration DIRECTORY_TARGET = Duration.ofSeconds(10);
  private static final Duration S3_TARGET = Duration.ofMinutes(2);

  /// How long the load runs after the last fault. It exceeds [#S3_TARGET], so that uploads that
  /// have stopped can't meet the target.
  private static final Duration LAST_PHASE = S3_TARGET.plusSeconds(15);

  /// Begins before the last phase, and ends after the loss.
  private static final Duration SLEEP = LAST_PHASE.plusSeconds(30);

  @TempDir Path folder;
  @AutoClose private final Receiver receiver = new Receiver().on("/", Behavior.status(200));

  /// What the destroyed cluster had done.
  ///
  /// @param calls the last call of each job
  private record Loss(
      Instant at, Map<String, Instant> acknowledged, Map<String, Received> calls, Instant wake) {}

  @Test
  void onlyWorkWithinTheRecoveryPointIsLostOrRepeated() throws Exception {
    try (S3Server s3 = new S3Server(folder.resolve("s3"))) {
      Map<String, String> secret = s3.secret("backups", TIMEOUT);
      Loss loss;
      Path spool;
      try (ServerCluster cluster = cluster("old");
          BackupPod pod = pod(cluster, secret)) {
        loss = runAndDestroy(cluster, pod);
        spool = pod.spool();
      }
      restore("directory", spool, loss, DIRECTORY_TARGET);

      Path fresh = Files.createDirectory(folder.resolve("new-pod"));
      try (BackupPod pod = new BackupPod(fresh, secret)) {
        pod.run("prune");
        pod.run("fetch archive > archive.tar && tar -xf archive.tar --one-top-level");
      }
      restore("S3", fresh.resolve("archive"), loss, S3_TARGET);
    }
  }

  private ServerCluster cluster(String name) {
    var options = new ServerCluster.Options(IMAGE, folder.resolve("nodes-" + name), Map.of());
    return new ServerCluster(options, Network.loopback(), 3);
  }

  private BackupPod pod(ServerCluster cluster, Map<String, String> secret) {
    Map<String, String> settings = new HashMap<>(secret);
    settings.put("PATH", IMAGE.resolve("bin") + ":" + System.getenv("PATH"));
    settings.put("SCHEDULED_DB_URL", cluster.node(1).url());
    settings.put("CLUSTER_TOKEN", ServerCluster.TOKEN);
    return new BackupPod(folder, settings);
  }

  private Loss runAndDestroy(ServerCluster cluster, BackupPod pod) throws Exception {
    ServerProcess leader = cluster.form(TIMEOUT);
    pod.start();
    try (WebhookLoad load = new WebhookLoad(cluster, receiver.url("/"), JOBS_PER_SECOND)) {
      awaitUpload(pod);
      for (int kill = 1; kill <= KILLS; kill++) {
        pod.kill();
        if (kill == (KILLS + 1) / 2) {
          // A rescheduled pod loses its spool.
          Files.move(folder.resolve("work"), folder.resolve("lost-work"));
        }
        pod.start();
        awaitUpload(pod);
        leader.kill();
        cluster.awaitAgreed(TIMEOUT, cluster.others(leader));
        awaitUpload(pod);
        leader.start();
        leader = cluster.awaitAgreed(TIMEOUT, cluster.nodes());
      }
      Instant wake = startSleeping(leader.api());
      Await.pause(LAST_PHASE);
      pod.kill();
      // Waiting for one node's exit would let the others acknowledge more writes.
      for (ServerProcess node : cluster.nodes()) {
        ProcessHandle.of(node.pid()).ifPresent(ProcessHandle::destroyForcibly);
      }
      Instant at = Instant.now();
      for (ServerProcess node : cluster.nodes()) {
        node.kill();
        node.wipe();
      }
      return new Loss(at, load.acknowledged(), callsSince(Instant.EPOCH), wake);
    }
  }

  private static void awaitUpload(BackupPod pod) throws Exception {
    Instant now = Instant.now();
    Await.within(S3_TARGET)
        .until("S3 has the state of " + now, () -> pod.lastSuccess().isAfter(now), pod::log);
  }

  private void restore(String source, Path archive, Loss loss, Duration target) throws Exception {
    Instant start = Instant.now();
    try (ServerCluster cluster = cluster(source)) {
      ServerProcess first = cluster.node(1);
      assertEquals(
          0, first.run(TIMEOUT, "restore", "--paused", archive.toString()), first::lastOutput);
      Duration took = Duration.between(start, Instant.now());
      first.start().awaitHealthy(TIMEOUT);
      cluster.others(first).forEach(ServerProcess::start);
      ApiClient api = cluster.awaitMembers(TIMEOUT, cluster.nodes()).api();
      assertEquals(Map.of(), callsSince(start), "calls before deliveries were resumed");
      post(api, "/deliveries/resume", "{}");
      finishSleeping(api, loss.wake());
      Set<String> restored = jobs(api, "");
      Await.within(TIMEOUT)
          .until("all jobs complete", () -> jobs(api, "&status=completed").equals(restored));
      restored.remove("sleeper");

      List<Instant> lost =
          loss.acknowledged().entrySet().stream()
              .filter(job -> !restored.contains(job.getKey()))
              .map(Map.Entry::getValue)
              .toList();
      List<Instant> repeated = repeatedCalls(restored, loss.calls(), callsSince(start));
      Instant oldest =
          Stream.concat(lost.stream(), repeated.stream())
              .min(Comparator.naturalOrder())
              .orElse(loss.at());
      Duration point = Duration.between(oldest, loss.at());
      System.out.printf(
          "recovery point (%s): %d ms; of %d jobs, %d lost and %d repeated; restored in %d ms%n",
          source,
          point.toMillis(),
          loss.acknowledged().size(),
          lost.size(),
          repeated.size(),
          took.toMillis());
      assertTrue(
          loss.acknowledged().values().stream().anyMatch(loss.at().minusSeconds(5)::isBefore),
          "the load ran until the loss");
      assertTrue(point.compareTo(target) <= 0, point + " exceeds " + target);
    }
  }

  /// Checks that each job was called, and returns the original times of the repeated calls.
  private static List<Instant> repeatedCalls(
      Set<String> jobs, Map<String, Received> before, Map<String, Received> after) {
    for (String job : jobs) {
      Received old = before.get(job);
      Received again = after.get(job);
      assertTrue(old != null || again != null, job + " was never called");
      if (old != null && again != null) {
        assertEquals(old.webhookId(), again.webhookId());
        assertTrue(again.fence() > old.fence(), "the fence of " + job + " didn't increase");
      }
    }
    return before.values().stream()
        .filter(call -> after.containsKey(call.job()))
        .map(Received::at)
        .toList();
  }

  private Map<String, Received> callsSince(Instant start) {
    Map<String, Received> calls = new HashMap<>();
    receiver.received().stream()
        .filter(call -> call.at().isAfter(start))
        .forEach(call -> calls.put(call.job(), call));
    return calls;
  }

  /// Has a job store a step and sleep, and returns the earliest time at which it may wake.
  private static Instant startSleeping(ApiClient api) throws Exception {
    post(api, "/jobs", "{'id':'sleeper','delay':'0s','queue':'sleepers','handler':'sleep'}");
    String lease = "/leases/" + lease(api).get("token");
    post(api, lease + "/step", "{'name':'charge','result':'receipt-1'}");
    Instant wake = Instant.now().plus(SLEEP);
    post(api, lease + "/suspend", "{'name':'nap','delay':'" + SLEEP.toSeconds() + "s'}");
    return wake;
  }

  private static void finishSleeping(ApiClient api, Instant wake) throws Exception {
    Map<String, @Nullable Object> lease = lease(api);
    assertFalse(Instant.now().isBefore(wake), "the sleep ended early");
    var steps = Json.objects(lease, "steps");
    assertEquals(List.of(true, true), steps.stream().map(step -> step.get("done")).toList());
    assertEquals("receipt-1", steps.getFirst().get("result"));
    post(api, "/leases/" + lease.get("token") + "/complete", "{}");
  }

  private static Map<String, @Nullable Object> lease(ApiClient api) throws Exception {
    String poll = "{'worker':'soak','resumable':true,'handlers':['sleep'],'wait':'2s'}";
    return Await.within(TIMEOUT)
        .untilValue(
            "the sleeping job is leased",
            () -> Json.objects(post(api, "/queues/sleepers/leases", poll).json(), "leases"),
            leases -> !leases.isEmpty())
        .getFirst();
  }

  private static Set<String> jobs(ApiClient api, String filter) throws Exception {
    Set<String> ids = new HashSet<>();
    String path = "/jobs?limit=1000" + filter;
    while (path != null) {
      ApiClient.Response page = api.get(path);
      assertTrue(page.isOk(), page.body());
      Json.objects(page.json(), "jobs").forEach(job -> ids.add(String.valueOf(job.get("id"))));
      path = page.next();
    }
    return ids;
  }

  private static ApiClient.Response post(ApiClient api, String path, String json) throws Exception {
    Map<String, String> token = Map.of("Authorization", "Bearer " + ServerCluster.TOKEN);
    ApiClient.Response response = api.send("POST", path, json.replace('\'', '"'), token);
    assertTrue(response.isOk(), response.body());
    return response;
  }
}
