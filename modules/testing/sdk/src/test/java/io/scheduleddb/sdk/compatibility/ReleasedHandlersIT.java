package io.scheduleddb.sdk.compatibility;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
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
import java.util.Objects;
import java.util.Queue;
import java.util.TreeMap;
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
    return Stream.of(withoutCrash, resumptions(client), afterCrash).flatMap(List::stream);
  }

  /// Returns a test for each scenario that has recordings of suspended executions.
  private List<DynamicTest> resumptions(ScheduledDbClient client) throws IOException {
    Map<String, Scenario> scenarios =
        Scenario.all().stream().collect(toMap(each -> each.text("name"), each -> each));
    List<DynamicTest> tests = new ArrayList<>();
    SuspendedExecution.all().stream()
        .collect(groupingBy(SuspendedExecution::scenario, TreeMap::new, toList()))
        .forEach((name, executions) -> {
          Scenario scenario = Objects.requireNonNull(scenarios.get(name), "no scenario: " + name);
          ThrowingConsumer<SuspendedExecution> resume =
              execution ->
                  new ScenarioRun(scenario, toCurrent(execution.writer()), client, services)
                      .resume(execution, hosts);
          String title = name + ", if an older library has suspended it";
          tests.add(DynamicTest.dynamicTest(title, () -> concurrently(title, executions, resume)));
        });
    return tests;
  }

  private Rollout toCurrent(Program first) {
    return rollouts.stream()
        .map(Rollout::last)
        .filter(last -> last.language().equals(first.language()))
        .filter(last -> last.library().equals(Programs.CURRENT))
        .map(last -> new Rollout(first, last))
        .toList()
        .getLast();
  }

  private void replaceProcesses() throws IOException {
    hosts.values().forEach(HostProcess::close);
    for (Program program : rollouts.stream().map(Rollout::first).distinct().toList()) {
      hosts.put(program, new HostProcess(program, node.url(), folder));
    }
  }

  private static <T> void concurrently(String name, List<T> runs, ThrowingConsumer<T> action) {
    Queue<Throwable> failures = new ConcurrentLinkedQueue<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (T run : runs) {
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
