package io.scheduleddb.system.effects;

import static io.scheduleddb.system.effects.Jsons.JSON;

import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Runs one program on an empty test node, and returns the effect of each step.
///
/// A request can make work due, which the node does in the background. So that no step races with
/// that work, each one ends by advancing the clock by zero, which waits for it. That isn't possible
/// while the program acts as a worker, because the clock would wait for the program in turn. Calls
/// therefore belong to the first step after which the program is idle.
final class ProgramRun {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\$\\{([^}]+)}");
  private static final Pattern ENDS_LEASE =
      Pattern.compile("/leases/[^/]+/(complete|fail|release|suspend)");
  private static final List<String> HEADERS =
      List.of("content-type", "etag", "location", "retry-after");

  private final TestNodeProcess node;
  private final ScriptedReceiver receiver;
  private final Path directory;
  private final Normalizer normalizer;
  private JsonValue previous = JsonValue.NULL;
  private String etag = "";
  private String lease = "";
  private boolean holdsLease;

  private ProgramRun(
      Program program, TestNodeProcess node, ScriptedReceiver receiver, Path directory) {
    this.node = node;
    this.receiver = receiver;
    this.directory = directory;
    normalizer = new Normalizer(String.join("\n", program.lines()), receiver.url(), node.url());
  }

  /// Resets the node, and runs `program`.
  ///
  /// @param directory the working directory of the CLI
  /// @param disturbance how many unrelated jobs fail and are deleted first, which changes the
  ///   node's log positions and all its later jitter
  static Recording of(Program program, TestNodeProcess node, Path directory, int disturbance)
      throws IOException, InterruptedException {
    node.require("POST", "/test/reset", "{}");
    disturb(node, disturbance);
    try (ScriptedReceiver receiver = new ScriptedReceiver(node)) {
      ProgramRun run = new ProgramRun(program, node, receiver, directory);
      List<JsonObject> effects = new ArrayList<>();
      for (int i = 0; i < program.lines().size(); i++) {
        String next = i + 1 < program.lines().size() ? program.lines().get(i + 1) : "";
        effects.add(run.perform(program.lines().get(i), next));
      }
      return new Recording(program, effects);
    }
  }

  private static void disturb(TestNodeProcess node, int jobs)
      throws IOException, InterruptedException {
    try (ScriptedReceiver failing = new ScriptedReceiver(node)) {
      failing.respond(new Step.Respond("/", List.of("500")));
      for (int i = 0; i < jobs; i++) {
        String job = "{\"delay\":\"0s\",\"webhook_url\":\"" + failing.url() + "/\"}";
        node.require("PUT", "/jobs/unrelated-" + i, job);
        node.require("POST", "/test/clock", "{\"advance\":\"0s\"}");
        node.require("DELETE", "/jobs/unrelated-" + i, "");
      }
    }
  }

  private JsonObject perform(String line, String nextLine)
      throws IOException, InterruptedException {
    JsonObjectBuilder effect = JSON.createObjectBuilder();
    Step step = Step.parse(fill(line));
    switch (step) {
      case Step.Request request -> send(request, effect);
      case Step.Command command -> run(command, effect);
      case Step.Respond respond -> receiver.respond(respond);
      case Step.Write write -> Files.writeString(directory.resolve(write.name()), write.text());
      case Step.Advance advance -> advance(advance);
    }
    boolean pollsNext = nextLine.matches("POST /queues/[^/]+/leases .*");
    if (step instanceof Step.Advance) {
      addCalls(effect);
    } else if (!holdsLease && !pollsNext) {
      advance(new Step.Advance("0s", false));
      addCalls(effect);
    }
    return normalizer.normalize(effect.build()).asJsonObject();
  }

  private String fill(String line) {
    return PLACEHOLDER
        .matcher(line)
        .replaceAll(name -> Matcher.quoteReplacement(valueOf(name.group(1))));
  }

  /// Returns a placeholder's value, or `missing`, so that the program continues after a change.
  private String valueOf(String name) {
    String value =
        switch (name) {
          case "receiver" -> receiver.url();
          case "lease" -> lease;
          case "callback" -> receiver.lease();
          case "etag" -> etag;
          default -> throw new IllegalArgumentException("unknown placeholder ${" + name + "}");
        };
    return value.isEmpty() ? "missing" : value;
  }

  private void send(Step.Request request, JsonObjectBuilder effect)
      throws IOException, InterruptedException {
    String body =
        request.isEdit()
            ? JSON.createMergePatch(Jsons.parse(request.body())).apply(previous).toString()
            : request.body();
    HttpResponse<String> response =
        node.send(request.method(), request.path(), request.headers(), body);
    previous = Jsons.parse(response.body());
    etag = response.headers().firstValue("ETag").orElse(etag);
    if (request.path().endsWith("/leases")) {
      holdsLease = Normalizer.leaseIn(response.body()).isPresent();
      lease = Normalizer.leaseIn(response.body()).orElse(lease);
    } else if (ENDS_LEASE.matcher(request.path()).matches()) {
      holdsLease = false;
    }
    JsonObjectBuilder headers = JSON.createObjectBuilder();
    for (String name : HEADERS) {
      response.headers().firstValue(name).ifPresent(value -> headers.add(name, value));
    }
    effect.add("status", response.statusCode()).add("headers", headers);
    effect.add("body", only(request.fields(), previous));
  }

  private static JsonValue only(List<String> fields, JsonValue body) {
    if (fields.isEmpty() || !(body instanceof JsonObject object)) {
      return body;
    }
    JsonObjectBuilder selected = JSON.createObjectBuilder();
    fields.forEach(name -> selected.add(name, object.getOrDefault(name, JsonValue.NULL)));
    return selected.build();
  }

  /// Notes the exit code, and the output if its format is meant for programs.
  private void run(Step.Command command, JsonObjectBuilder effect)
      throws IOException, InterruptedException {
    TestNodeProcess.Exit exit = node.run(command.arguments(), directory);
    effect.add("exit_code", exit.code());
    String words = String.join(" ", command.arguments());
    if (words.endsWith(" -o json")) {
      effect.add("output", Jsons.parse(exit.output()));
    } else if (words.endsWith(" -o name")) {
      effect.add("output", JSON.createArrayBuilder(exit.output().lines().toList()));
    }
  }

  private void advance(Step.Advance step) throws IOException, InterruptedException {
    Map<String, Object> move = Map.of("advance", step.duration(), "outage", step.isOutage());
    node.require("POST", "/test/clock", JSON.createObjectBuilder(move).build().toString());
    holdsLease = false;
  }

  /// Adds the calls in the order of their times. Simultaneous calls arrive in any order.
  private void addCalls(JsonObjectBuilder effect) {
    JsonArrayBuilder calls = JSON.createArrayBuilder();
    receiver.takeCalls().stream()
        .map(call -> normalizer.normalize(call).asJsonObject())
        .sorted(Comparator.comparing(Differences::nameOfCall).thenComparing(Object::toString))
        .forEach(calls::add);
    effect.add("calls", calls);
  }
}
