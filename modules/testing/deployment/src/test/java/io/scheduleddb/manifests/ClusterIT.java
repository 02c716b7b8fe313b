package io.scheduleddb.manifests;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.testkit.cluster.ApiClient.Response;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NamespaceNetwork;
import io.scheduleddb.testkit.cluster.NodeStatus;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs nodes of the image as the manifests configure them.
@Timeout(180)
class ClusterIT {
  private static final Duration WAIT_TIMEOUT = Duration.ofSeconds(60);

  @TempDir Path folder;

  @BeforeAll
  static void needsNamespaces() {
    String missing = NamespaceNetwork.missing();
    Assumptions.assumeTrue(missing == null, "pods are not tested here: " + missing);
  }

  /// Includes the variables that come from the pod's own fields.
  @Test
  void aNodeRespondsOnTheConfiguredPortsAndPaths() throws Exception {
    Rendering rendering = Renderings.of("dev+operators+network-policy+secrets+tls");
    try (Pods pods = new Pods(Renderings.of("dev"), folder)) {
      ServerProcess node = pods.nodes.getFirst();
      node.set("KUBERNETES_SERVICE_NAME", "").set("KUBERNETES_NAMESPACE", "").start();
      node.awaitHealthy(WAIT_TIMEOUT);
      Manifest container = rendering.database().containers().getFirst();
      for (String probe : List.of("startupProbe", "livenessProbe", "readinessProbe")) {
        Await.within(WAIT_TIMEOUT)
            .until(
                probe + " succeeds",
                () -> node.responses(container.text(probe + ".httpGet.path")),
                node::lastOutput);
      }
      Manifest template = rendering.database().manifest();
      String metrics = template.map("spec.template.metadata.annotations").get("prometheus.io/path");
      assertTrue(node.responses(metrics), metrics);
      for (String path :
          rendering
              .all("Ingress")
              .findFirst()
              .orElseThrow()
              .texts("spec.rules.*.http.paths.*.path")) {
        // The root path only redirects browsers.
        if (!path.equals("/")) {
          String response = node.api().get(path).body();
          assertFalse(response.contains("no resource exists at this path"), path);
        }
      }
    }
  }

  /// Scaling from three to one removes a majority, which could leave the last node without a
  /// quorum. The API server is briefly unavailable when the pods receive SIGTERM.
  @Test
  void theNodesOfProductionFormOneClusterWhichShrinksAndGrows() throws Exception {
    Rendering rendering = Renderings.of("production");
    try (Pods pods = new Pods(rendering, folder)) {
      pods.nodes.forEach(ServerProcess::start);
      for (ServerProcess each : pods.nodes) {
        Await.within(WAIT_TIMEOUT)
            .until(
                each.node() + " is ready", () -> each.responses("/health/ready"), each::lastOutput);
      }
      ServerProcess stays = pods.nodes.getFirst();
      awaitMembers(stays, pods.nodes);
      lead(stays);
      create(stays, "before");

      pods.plane.unavailableUntil = Instant.now().plusSeconds(3);
      pods.plane.replicas = 1;
      List<ServerProcess> leaving = pods.nodes.subList(1, 3);
      assertEquals(List.of(0, 0), terminate(leaving));
      awaitMembers(stays, List.of(stays));
      create(stays, "between");
      for (ServerProcess each : leaving) {
        assertEquals(List.of("lock"), files(each.data()), each::lastOutput);
      }

      pods.plane.replicas = 2;
      leaving.getFirst().start();
      awaitMembers(stays, List.of(stays, leaving.getFirst()));
      create(stays, "after");
      assertPermissionsAreEnoughAndUsed(rendering, pods.plane);
    }
  }

  private static void lead(ServerProcess node) throws Exception {
    Await.within(WAIT_TIMEOUT)
        .until(
            node.node() + " leads",
            () -> {
              NodeStatus status = NodeStatus.of(node.api());
              if (status == null || !status.leads()) {
                node.api().post("/cluster/leader", "{\"node_id\":\"" + node.node() + "\"}");
                return false;
              }
              return true;
            },
            node::lastOutput);
  }

  private static void create(ServerProcess node, String id) throws Exception {
    String job =
        "{\"id\":\"%s\",\"delay\":\"1h\",\"webhook_url\":\"http://127.0.0.1:9/\"}".formatted(id);
    Response response = node.api().post("/jobs", job);
    assertEquals(201, response.status(), response.body());
  }

  private static void awaitMembers(ServerProcess asked, List<ServerProcess> members)
      throws Exception {
    Set<String> names = members.stream().map(ServerProcess::node).collect(Collectors.toSet());
    Await.within(WAIT_TIMEOUT)
        .until(
            "the members are " + names,
            () -> {
              NodeStatus status = NodeStatus.of(asked.api());
              return status != null && status.memberNodes().equals(names);
            },
            asked::lastOutput);
  }

  /// Terminates the nodes concurrently and returns their exit codes.
  private static List<Integer> terminate(List<ServerProcess> nodes) throws Exception {
    try (ExecutorService executor = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Callable<Integer>> stops =
          nodes.stream()
              .map(each -> (Callable<Integer>) () -> each.terminate(WAIT_TIMEOUT))
              .toList();
      return executor.invokeAll(stops).stream().map(Future::resultNow).toList();
    }
  }

  private static List<String> files(Path directory) throws Exception {
    try (Stream<Path> files = Files.list(directory)) {
      return files.map(each -> each.getFileName().toString()).toList();
    }
  }

  private static void assertPermissionsAreEnoughAndUsed(Rendering rendering, ControlPlane plane) {
    assertEquals(Set.of(), plane.denied);
    Set<String> given = new TreeSet<>();
    for (Manifest rule : rendering.get("Role", "prod-scheduled-db").parts("rules.*")) {
      rule.texts("verbs.*").forEach(verb -> given.add(verb + " " + rule.text("resources.*")));
    }
    assertEquals(given, plane.allowed);
  }
}
