package io.scheduleddb.sdk.compatibility;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.client.ApiException;
import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.Execution;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/// One scenario with one rollout. It has its own job, queue and workers.
final class ScenarioRun {
  /// How long a killed worker keeps its lease. A live one must not lose it on a busy machine.
  private static final String HEARTBEAT_TIMEOUT = "20s";

  private final String id = UUID.randomUUID().toString();
  private final Scenario scenario;
  private final Rollout rollout;
  private final ScheduledDbClient client;
  private final EffectService service;
  private final String serviceUrl;

  ScenarioRun(Scenario scenario, Rollout rollout, ScheduledDbClient client, HttpServer services) {
    this.scenario = scenario;
    this.rollout = rollout;
    this.client = client;
    service = new EffectService(scenario);
    services.createContext("/" + id, service);
    serviceUrl = "http://127.0.0.1:" + services.getAddress().getPort() + "/" + id;
  }

  /// Creates the job, and runs it up to its held call, if it has one.
  void begin(Map<Program, HostProcess> hosts) throws IOException {
    HostProcess host = Objects.requireNonNull(hosts.get(rollout.first()));
    try {
      startWorker(host);
      createJob();
      service.awaitHeldCall();
    } catch (IOException | RuntimeException e) {
      throw failure(host, e);
    }
  }

  /// Goes through the actions, and checks the effects. For `kill`, the caller has already replaced
  /// the processes.
  void finish(Map<Program, HostProcess> hosts) throws IOException {
    finish(scenario.actions(), Objects.requireNonNull(hosts.get(rollout.first())), hosts);
  }

  /// Runs the whole scenario, with a recording in place of the first worker.
  void resume(SuspendedExecution execution, Map<Program, HostProcess> hosts) throws IOException {
    HostProcess host = Objects.requireNonNull(hosts.get(rollout.last()));
    try {
      createJob();
      execution.replay(client, id, serviceUrl, service::add, this::act);
      startWorker(host);
    } catch (IOException | RuntimeException e) {
      throw failure(host, e);
    }
    List<String> actions = scenario.actions();
    finish(actions.subList(actions.indexOf("deploy") + 1, actions.size()), host, hosts);
  }

  private void createJob() {
    Map<String, Object> retry =
        Map.of("max_attempts", scenario.number("attempts", 3), "initial_backoff", "10ms");
    client
        .jobs()
        .create(
            NewJob.now()
                .id(id)
                .queue(id)
                .handler(scenario.text("handler"))
                .payload(serviceUrl)
                .set("retry", retry)
                .set("heartbeat_timeout", HEARTBEAT_TIMEOUT));
  }

  private void finish(List<String> actions, HostProcess first, Map<Program, HostProcess> hosts)
      throws IOException {
    HostProcess host = first;
    try {
      for (String action : actions) {
        switch (action) {
          case "deploy", "drain", "kill" -> {
            if (!action.equals("kill")) {
              shutDown(host, action.equals("drain"));
            }
            host = Objects.requireNonNull(hosts.get(rollout.last()));
            startWorker(host);
          }
          default -> actUnlessEnded(action);
        }
      }
      String outcome =
          Await.LONG
              .untilValue("it ends", () -> execution().string("outcome"), Optional::isPresent)
              .orElseThrow();
      host.stopWorker(id);
      assertEquals(
          scenario.expectedEffects(rollout),
          Stream.concat(service.effects().stream(), Stream.of(outcome)).toList(),
          rollout.toString());
    } catch (IOException | RuntimeException e) {
      throw failure(host, e);
    }
  }

  /// After an upgrade step, the execution can end or fail an attempt instead of waiting.
  private void actUnlessEnded(String action) {
    try {
      act(action);
    } catch (ApiException e) {
      if (e.status() != 409 || !scenario.differs(rollout)) {
        throw e;
      }
    }
  }

  /// Performs an action that leaves the worker as it is.
  private void act(String action) {
    String[] words = action.split(" ", 2);
    switch (words[0]) {
      case "await" ->
          Await.LONG.until(
              "it waits for " + words[1],
              () -> waitsFor(words[1]) || execution().string("outcome").isPresent());
      case "wake" -> client.send(ApiRequest.post("/jobs", id, "retry"));
      case "answer" ->
          client.send(
              ApiRequest.post("/jobs", id, "events")
                  .field("name", "answer")
                  .field("value", words[1]));
      default -> throw new IllegalArgumentException("unknown action: " + action);
    }
  }

  private void startWorker(HostProcess host) throws IOException {
    host.startWorker(id, scenario.number("shutdown_seconds", 60), scenario.number("prefetch", 0));
  }

  private void shutDown(HostProcess host, boolean releasesCall) throws IOException {
    host.stopWorker(id);
    if (releasesCall) {
      host.awaitWorker(id, "stopping");
      service.releaseHeldCall();
    }
    host.awaitWorker(id, "stopped");
  }

  private boolean waitsFor(String name) {
    // The steps are read first, because a wait can begin before its execution is suspended.
    return execution().string("execution_id").stream()
            .flatMap(execution -> client.executions().steps(execution).stream())
            .anyMatch(step -> step.name().equals(name) && !step.isDone())
        && client.send(ApiRequest.get("/jobs", id)).json().bool("sleeping").orElse(false);
  }

  /// Returns the execution, or an empty object until it is due.
  private JsonObject execution() {
    return client
        .jobs()
        .executions(id)
        .findFirst()
        .map(Execution::json)
        .orElseGet(() -> JsonObject.parse("{}"));
  }

  private AssertionError failure(HostProcess host, Exception cause) throws IOException {
    return new AssertionError(
        "%s: %s after %s\n%s\n%s"
            .formatted(rollout, cause, service.effects(), execution(), host.lastOutput()),
        cause);
  }
}
