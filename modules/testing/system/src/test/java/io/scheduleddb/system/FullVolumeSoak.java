package io.scheduleddb.system;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient;
import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.Json;
import io.scheduleddb.testkit.cluster.Operator;
import io.scheduleddb.testkit.cluster.ServerCluster;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Fills three nodes on small volumes to their limit, and works off the backlog with no operator;
/// see `scripts/soak full-volume`. The nodes have API keys and otherwise default settings.
///
/// The handlers first fail with output and a checkpoint, which takes more than the headroom. While
/// those jobs are held, resumable jobs finish. Then the handlers succeed.
class FullVolumeSoak {
  private static final int VOLUME_MB = Clusters.soak("volume.mb", 256);

  /// The room for jobs, the logs and the headroom. A file takes the rest, which saves time.
  private static final long FREE_BYTES = (VOLUME_MB / 5 + 80L) << 20;

  private static final int PARENTS = 40;
  private static final int BATCH = 100;
  private static final Await WAIT = Await.within(Duration.ofMinutes(10));

  private final List<SmallDisk> disks = new ArrayList<>();
  private final Random random = new Random(1);
  private final Set<Object> completed = new HashSet<>();
  private long leastFreeBytes = Long.MAX_VALUE;
  private int failures;
  private ServerCluster cluster;
  private ApiClient api;

  @TempDir private Path folder;

  @AfterEach
  void stop() {
    if (cluster != null) {
      cluster.close();
    }
    disks.forEach(SmallDisk::close);
  }

  @Test
  @Timeout(3_600)
  void aBacklogAtTheLimitIsWorkedOffWithoutAnOperator() throws Exception {
    ServerProcess leader = start();
    post("/jobs", "{'id':'tick','interval':'PT2S','misfire_policy':'skip'}");
    startParents();
    int jobs = fill();

    WAIT.until("the failures cause a hold", () -> failSome() && isHeld());
    System.out.printf("held after %d failed attempts%n", failures);
    assertTrue(leader.output().contains("storage-hold-started"), leader.lastOutput());
    assertTrue(api.get("/queues/backlog?explain=true").body().contains("storage_hold"));
    post("/queues/backlog/pause", "{}");
    post("/queues/backlog/resume", "{}");
    WAIT.until("the parents finish", () -> failSome() && resumeParents() == 2 * PARENTS);

    WAIT.until("the backlog is done", () -> completeSome() == 2 * PARENTS + jobs);
    System.out.printf(
        "%d jobs completed after %d failed attempts; at least %d of %d MB stayed free%n",
        completed.size(), failures, leastFreeBytes >> 20, VOLUME_MB);
    WAIT.until("jobs are accepted", () -> api.post("/jobs", "{\"delay\":\"1h\"}").isOk());
    WAIT.until("the hold has ended", () -> !isHeld());
    var ticks = Json.objects(api.get("/jobs/tick/executions?limit=1000").json(), "executions");
    assertFalse(ticks.isEmpty());
    assertEquals(
        List.of(),
        ticks.stream().filter(tick -> !"completed".equals(tick.get("outcome"))).toList(),
        () ->
            leader
                .output()
                .lines()
                .filter(line -> line.contains("storage-hold"))
                .toList()
                .toString());
    assertEquals(1, new Operator(api).contentHashes(cluster.nodes(), Clusters.WAIT_TIMEOUT).size());
  }

  /// Starts the nodes. One follower has the least room, and requests go to the other.
  private ServerProcess start() throws Exception {
    Path key =
        Files.writeString(folder.resolve("admin.key"), "the-key-of-the-administrator-of-this-soak");
    cluster =
        Clusters.withSteadyLeader(
            folder,
            3,
            Map.of(
                "ADMIN_KEY_FILE",
                key.toString(),
                "SCHEDULED_DB_JVM_OPTIONS",
                "-Xmx192m -XX:TieredStopAtLevel=1"));
    for (ServerProcess node : cluster.nodes()) {
      disks.add(SmallDisk.mount(node.data(), VOLUME_MB));
    }
    ServerProcess leader = cluster.form(Clusters.WAIT_TIMEOUT.multipliedBy(3));
    List<ServerProcess> followers = cluster.others(leader);
    for (SmallDisk disk : disks) {
      boolean isFullest = disk.path().equals(followers.getFirst().data());
      disk.fill(FREE_BYTES - (isFullest ? 20 << 20 : 0));
    }
    api = followers.getLast().api();
    return leader;
  }

  /// Creates jobs that have stored a step, and continue at the next poll.
  private void startParents() throws Exception {
    post(
        "/jobs/batch",
        list(
            PARENTS,
            () -> "{'delay':'0s','queue':'flows','handler':'parent','heartbeat_timeout':'10m'}"));
    for (int started = 0; started < PARENTS; ) {
      var leases = poll("flows", "'handlers':['parent']");
      reportAll(
          leases, () -> "'action':'step','name':'load','result':'%s'".formatted(text(20_000)));
      reportAll(leases, () -> "'action':'suspend','name':'nap','delay':'1s'");
      started += leases.size();
    }
  }

  /// Creates jobs until they are refused, and returns their number.
  private int fill() throws Exception {
    for (int jobs = 0; ; jobs += BATCH) {
      String batch =
          list(
              BATCH,
              () ->
                  "{'delay':'0s','queue':'backlog','handler':'send','payload':'%s'}"
                      .formatted(text(8_000)));
      Response response = api.post("/jobs/batch?atomic=true", batch.replace('\'', '"'));
      if (response.status() == 507) {
        System.out.printf("refused after %d jobs: %s%n", jobs, response.body());
        return jobs;
      }
      assertTrue(response.isOk(), response.body());
    }
  }

  private boolean failSome() throws Exception {
    var leases = poll("backlog", "'handlers':['send']");
    failures += leases.size();
    reportAll(
        leases,
        () ->
            "'action':'fail','error':'%s','stack_trace':'%s','checkpoint':'%s'"
                .formatted(text(500), text(1_500), text(4_000)));
    return true;
  }

  /// Completes a batch of the backlog, and returns how many jobs have completed.
  private int completeSome() throws Exception {
    var leases = poll("backlog", "'handlers':['send']");
    reportAll(leases, () -> "'action':'complete','result':'%s'".formatted(text(1_500)));
    leases.forEach(lease -> assertTrue(completed.add(lease.get("job_id")), "it ran twice"));
    return completed.size();
  }

  /// Runs a batch of parents and children, and returns how many jobs have completed.
  private int resumeParents() throws Exception {
    for (var lease : poll("flows", "'handlers':['parent','child'],'resumable':true")) {
      String token = "/leases/" + lease.get("token");
      if ("child".equals(lease.get("handler"))) {
        complete(lease, text(5_000));
      } else if (Json.objects(lease, "steps").stream()
          .noneMatch(step -> "parts".equals(step.get("name")))) {
        report(lease, "step", "{'name':'next','result':'%s'}".formatted(text(5_000)));
        report(
            lease,
            "children",
            "{'name':'parts','jobs':[{'key':'a','queue':'flows','handler':'child','heartbeat_timeout':'10m'}]}");
        report(lease, "suspend", "{'children':'parts'}");
      } else {
        var child =
            Json.objects(api.get(token + "/children?name=parts").json(), "children").getFirst();
        assertEquals(5_000, String.valueOf(child.get("result")).length(), child::toString);
        complete(lease, "done");
      }
    }
    return completed.size();
  }

  private void complete(Map<String, @Nullable Object> lease, String result) throws Exception {
    report(lease, "complete", "{'result':'%s'}".formatted(result));
    assertTrue(completed.add(lease.get("job_id")), "it ran twice");
  }

  private boolean isHeld() throws Exception {
    return api.get("/deliveries").json().containsKey("storage_hold_since");
  }

  private List<Map<String, @Nullable Object>> poll(String queue, String fields) throws Exception {
    assertEquals(3, cluster.running().size(), cluster::describe);
    for (SmallDisk disk : disks) {
      leastFreeBytes = Math.min(leastFreeBytes, disk.path().toFile().getUsableSpace());
    }
    String request = "{%s,'max':%d,'wait':'1s'}".formatted(fields, BATCH);
    return Json.objects(post("/queues/" + queue + "/leases", request).json(), "leases");
  }

  /// Sends a report, and like the SDKs repeats one that finds no room.
  private void report(Map<String, @Nullable Object> lease, String action, String json)
      throws Exception {
    String path = "/leases/" + lease.get("token") + "/" + action;
    Response response =
        Await.LONG.untilValue(
            "there is room",
            () -> api.post(path, json.replace('\'', '"')),
            it -> it.status() != 507);
    assertTrue(response.isOk(), response.body());
  }

  private void reportAll(List<Map<String, @Nullable Object>> leases, Supplier<String> fields)
      throws Exception {
    if (!leases.isEmpty()) {
      String reports =
          leases.stream()
              .map(lease -> "{'token':'%s',%s}".formatted(lease.get("token"), fields.get()))
              .collect(Collectors.joining(","));
      for (var result :
          Json.objects(post("/leases/batch", "{'reports':[" + reports + "]}").json(), "results")) {
        assertEquals(200.0, result.get("status"), result::toString);
      }
    }
  }

  private Response post(String path, String json) throws Exception {
    Response response = api.post(path, json.replace('\'', '"'));
    assertTrue(response.isOk(), () -> path + ": " + response.body());
    return response;
  }

  private static String list(int size, Supplier<String> item) {
    return Stream.generate(item).limit(size).collect(Collectors.joining(",", "[", "]"));
  }

  /// Returns a text that no other row has, so that the store can't share it.
  private String text(int length) {
    byte[] bytes = new byte[length / 2];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }
}
