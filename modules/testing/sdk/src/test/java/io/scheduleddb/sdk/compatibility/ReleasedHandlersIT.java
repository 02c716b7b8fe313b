package io.scheduleddb.sdk.compatibility;

import static org.junit.jupiter.api.Assertions.assertAll;

import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.ExternalProgram;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;

/// Runs the scenarios of `src/test/compatibility/scenarios.yaml` against a real node and clock.
@Tag("extended")
@Timeout(300)
class ReleasedHandlersIT {
  private final Map<Program, HostProcess> hosts = new HashMap<>();

  @TempDir private Path folder;
  private List<Rollout> rollouts;
  private ServerProcess node;
  private HttpServer services;

  @BeforeEach
  void start() throws Exception {
    String missing =
        ExternalProgram.missing(ExternalProgram.NODE, ExternalProgram.NPM, ExternalProgram.PYTHON3);
    Assumptions.assumeTrue(missing == null, missing);
    Assumptions.assumeTrue(
        Programs.hasHistory() || !System.getenv().getOrDefault("CI", "").isEmpty(),
        "the released libraries need the complete Git history");
    node =
        ServerProcess.started(Path.of(System.getProperty(ServerProcess.IMAGE)), folder, Map.of());
    services = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 200);
    services.start();
    rollouts = new Programs(Files.createDirectory(folder.resolve("programs"))).build();
    node.awaitHealthy(Duration.ofMinutes(2));
  }

  @AfterEach
  void stop() {
    hosts.values().forEach(HostProcess::close);
    if (services != null) {
      services.stop(0);
    }
    if (node != null) {
      node.close();
    }
  }

  /// All scenarios with a crash share one kill, and their leases expire while the others run.
  @TestFactory
  Stream<DynamicTest> releasedHandlersHaveTheirEffects() throws IOException {
    var client = ScheduledDbClient.builder(node.url()).timeLimit(Duration.ofMinutes(1)).build();
    List<DynamicTest> withoutCrash = new ArrayList<>();
    List<DynamicTest> afterCrash = new ArrayList<>();
    replaceProcesses();
    for (Scenario scenario : Scenario.all()) {
      String name = scenario.text("name");
      List<ScenarioRun> runs =
          rollouts.stream()
              .filter(scenario::appliesTo)
              .map(rollout -> new ScenarioRun(scenario, rollout, client, services))
              .toList();
      Runnable begin = () -> concurrently(name, runs, run -> run.begin(hosts));
      Runnable finish = () -> concurrently(name, runs, run -> run.finish(hosts));
      if (scenario.actions().contains("kill")) {
        begin.run();
        afterCrash.add(DynamicTest.dynamicTest(name, finish::run));
      } else {
        withoutCrash.add(
            DynamicTest.dynamicTest(
                name,
                () -> {
                  begin.run();
                  finish.run();
                }));
      }
    }
    replaceProcesses();
    return Stream.concat(withoutCrash.stream(), afterCrash.stream());
  }

  private void replaceProcesses() throws IOException {
    hosts.values().forEach(HostProcess::close);
    for (Program program : rollouts.stream().map(Rollout::first).distinct().toList()) {
      hosts.put(program, new HostProcess(program, node.url(), folder));
    }
  }

  private static void concurrently(
      String name, List<ScenarioRun> runs, ThrowingConsumer<ScenarioRun> action) {
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (ScenarioRun run : runs) {
        threads.execute(() -> {
          try {
            action.accept(run);
          } catch (Throwable e) {
            failures.add(e);
          }
        });
      }
    }
    assertAll(
        name,
        failures.stream()
            .map(failure ->
                () -> {
                  throw failure;
                }));
  }
}
