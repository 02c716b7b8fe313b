package io.scheduleddb.sdk.guides;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.Worker;
import io.scheduleddb.junit.ReceiverAnswer;
import io.scheduleddb.junit.ScheduledDbExtension;
import java.io.InputStream;
import java.lang.reflect.Proxy;
import java.net.URI;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Plays the steps of one scenario in `guide-scenarios.txt`, which describes them.
final class ScenarioPlayer implements GuideExamples.Host {
  private static final Pattern SHOWN = Pattern.compile("(?ms)^```text\\n(.*?)^```$");
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss").withZone(ZoneOffset.UTC);

  private final ScheduledDbExtension node;
  private final String page;
  private final Iterator<String> steps;
  private final List<Worker> workers = new ArrayList<>();

  // Both are guarded by this object's monitor.
  private final List<String> calls = new ArrayList<>();
  private final Map<String, Deque<String>> replies = new HashMap<>();

  ScenarioPlayer(ScheduledDbExtension node, String page, String steps) {
    this.node = node;
    this.page = page;
    this.steps = steps.lines().map(String::strip).iterator();
    node.receiver()
        .answer(
            "/slack",
            message -> {
              call("slack", message.fields().string("text").orElseThrow());
              return ReceiverAnswer.of(200);
            });
  }

  Shop shop() {
    return (Shop)
        Proxy.newProxyInstance(
            Shop.class.getClassLoader(),
            new Class<?>[] {Shop.class},
            (_, method, arguments) -> call(method.getName(), (Object[]) arguments[0]));
  }

  @Override
  public boolean proceed() throws Exception {
    while (steps.hasNext()) {
      String step = steps.next();
      if (step.equals("run")) {
        return true;
      }
      play(step);
    }
    return false;
  }

  @Override
  public void start(Worker.Builder worker) {
    workers.add(node.startWorker(worker));
  }

  @Override
  public String getenv(String name) {
    assertEquals("SLACK_URL", name);
    return node.receiver().url("/slack");
  }

  private void play(String step) throws Exception {
    String[] words = step.split(" ", 3);
    switch (words[0]) {
      case "reply" -> reply(words[1], words[2].split(" "));
      case "advance" -> {
        ApiRequest request = ApiRequest.post("/test/clock").field("advance", words[1]);
        node.client().send(request.timeLimit(Duration.ofMinutes(2)));
      }
      case "stop" -> workers.forEach(Worker::close);
      case "post" -> {
        ApiRequest request = ApiRequest.post(words[1]);
        node.client().send(words.length > 2 ? request.bodyJson(words[2]) : request);
      }
      case "scheduled-db" -> runCommand(step);
      case "calls" -> assertCalls(Stream.of(step.substring("calls".length()).replace(';', '\n')));
      case "shown" -> assertCalls(SHOWN.matcher(page).results().map(block -> block.group(1)));
      case "expect" -> {
        try (InputStream response = URI.create(node.url() + words[1]).toURL().openStream()) {
          String body = new String(response.readAllBytes(), UTF_8);
          assertTrue(body.contains(words[2]), step + ", but got " + body);
        }
      }
      default -> fail("unknown step: " + step);
    }
  }

  private void runCommand(String command) throws Exception {
    assertTrue(page.contains("\n" + command + "\n"), command);
    String[] words = command.split(" ");
    words[0] = System.getProperty("scheduled-db.program");
    ProcessBuilder builder = new ProcessBuilder(words).redirectErrorStream(true);
    builder.environment().put("SCHEDULED_DB_URL", node.url());
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertEquals(0, process.waitFor(), output);
  }

  private synchronized void reply(String method, String[] countAndValue) {
    int count = Integer.parseInt(countAndValue[0]);
    replies.put(method, new ArrayDeque<>(Collections.nCopies(count, countAndValue[1])));
  }

  private synchronized String call(String method, Object... values) {
    calls.add(
        Stream.concat(Stream.of(TIME.format(node.now()), method), Stream.of(values))
            .map(Object::toString)
            .collect(Collectors.joining(" ")));
    Deque<String> planned = replies.getOrDefault(method, new ArrayDeque<>());
    String reply = Objects.requireNonNullElse(planned.poll(), "ok");
    return switch (reply) {
      case "error" -> throw new IllegalStateException("the service is down");
      case "final" -> throw JobFailedException.permanent("the disk is full");
      default -> reply;
    };
  }

  /// Asserts that one of the candidates, which have a line per call, matches the new calls.
  private synchronized void assertCalls(Stream<String> candidates) {
    String made = String.join("\n", calls);
    calls.clear();
    assertTrue(candidates.map(ScenarioPlayer::pattern).anyMatch(made::matches), made);
  }

  private static String pattern(String expected) {
    return expected
        .lines()
        .map(line -> ".*" + Pattern.quote(line.strip()).replace("…", "\\E.*\\Q"))
        .collect(Collectors.joining("\n"));
  }
}
