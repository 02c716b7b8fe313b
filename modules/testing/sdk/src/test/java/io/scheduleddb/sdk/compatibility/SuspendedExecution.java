package io.scheduleddb.sdk.compatibility;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// What a library before 1.5 did in a scenario until its `deploy`, when the execution was
/// suspended. Repeating these requests stores the same steps, which the current library must
/// continue.
///
/// The files are `suspended/RELEASE-LANGUAGE.txt`. **Never change a recording.** Each one begins
/// with `## SCENARIO`, and has these lines:
///
/// - `lease N HANDLER BODY` polls until it gets a lease, which has the number N.
/// - `report N ACTION BODY` sends a report for that lease.
/// - `call EFFECT` is a call to the [EffectService].
/// - Any other line is an action of the scenario.
///
/// `{id}` stands for the job and its queue, and `{service}` for the service's URL.
record SuspendedExecution(Program writer, String scenario, List<String> lines) {
  static List<SuspendedExecution> all() throws IOException {
    List<SuspendedExecution> executions = new ArrayList<>();
    try (Stream<Path> files = Files.list(Programs.SOURCES.resolve("suspended"))) {
      for (Path file : files.sorted().toList()) {
        String[] name = file.getFileName().toString().replace(".txt", "").split("-");
        Program writer = new Program(name[1], name[0], name[0], List.of());
        for (String recording : Files.readString(file).split("\n\n")) {
          List<String> lines = recording.lines().toList();
          String scenario = lines.getFirst().substring("## ".length());
          executions.add(new SuspendedExecution(writer, scenario, lines.subList(1, lines.size())));
        }
      }
    }
    return executions;
  }

  /// Repeats the recording for the new job `id`.
  void replay(
      ScheduledDbClient client,
      String id,
      String serviceUrl,
      Consumer<String> effects,
      Consumer<String> actions) {
    Map<String, String> tokens = new HashMap<>();
    for (String line : lines) {
      String[] words = line.replace("{id}", id).replace("{service}", serviceUrl).split(" ", 4);
      switch (words[0]) {
        case "lease" -> tokens.put(words[1], lease(client, id, words[2], words[3]));
        case "report" ->
            client.send(
                ApiRequest.post("/leases", tokens.getOrDefault(words[1], ""), words[2])
                    .bodyJson(words[3]));
        case "call" -> effects.accept(line.substring("call ".length()));
        default -> actions.accept(line);
      }
    }
  }

  private static String lease(ScheduledDbClient client, String queue, String handler, String body) {
    String own = "{\"handlers\":[\"%s\"],\"max\":1,\"wait\":\"10s\"".formatted(handler);
    String poll = own + (body.equals("{}") ? "}" : "," + body.substring(1));
    List<JsonObject> leases =
        Await.LONG.untilValue(
            "a lease for " + handler,
            () ->
                client
                    .send(ApiRequest.post("/queues", queue, "leases").bodyJson(poll))
                    .json()
                    .objects("leases"),
            found -> !found.isEmpty());
    return leases.getFirst().string("token").orElseThrow();
  }
}
