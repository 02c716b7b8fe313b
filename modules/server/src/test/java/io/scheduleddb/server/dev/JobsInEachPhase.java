package io.scheduleddb.server.dev;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.scheduleddb.api.service.TestClock;
import io.scheduleddb.cli.CommandLineClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;

/// A test node with a job in each phase. All have the label `all=yes`, and their ID as the handler
/// or the path of the webhook. JSON is written with single quotes.
final class JobsInEachPhase implements AutoCloseable {

  record Result(int status, String text, List<String> warnings) {}

  private static final String NOW = "'timestamp':'2030-03-04T12:00:00Z'";
  private static final String LATER = "'timestamp':'2090-01-01T00:00:00Z'";
  private static final String DAILY = "'interval':'24h','anchor':'2030-03-01T12:00:01Z'";
  private static final String BACKOFF = "{'retry_after':'10m'}";
  private static final String FINAL = "{'final':true}";
  private static final String SLEEP = "{'name':'trial','delay':'14d'}";
  private static final String EVENT = "{'event':'paid','timeout':'20d'}";

  /// The definition of each job by its ID, including a job that doesn't exist.
  final Map<String, String> definitions = new TreeMap<>();

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer receiver;
  private final DevNode node;

  JobsInEachPhase(Path directory) throws IOException {
    receiver = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    receiver.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(503, -1);
          }
        });
    receiver.start();
    Path key = Files.writeString(directory.resolve("key"), "1f".repeat(32));
    DevSettings settings =
        DevSettings.read(List.of("--now=2030-03-04T12:00:00Z", "--http-port=0"), directory, key);
    node =
        new DevNode(
            settings,
            directory,
            "test",
            (what, cause) -> {
              throw new AssertionError(what, cause);
            });
  }

  /// Replaces all jobs.
  void reset() {
    node.reset(null);
    // Some leases stay open, so each wait for a worker must time out at once.
    AtomicLong seconds = new AtomicLong();
    node.scheduler().awaitWorkers(() -> Instant.ofEpochSecond(seconds.addAndGet(60)));
    definitions.clear();
    createUnstarted();
    createWebhooks();
    create("daily-backoff", DAILY);
    advance();
    report("daily-backoff", "fail", BACKOFF);
    createStarted();
    createFinished();
    createParent();
    advance();
    post("/jobs/queued-retry/retry", "");
    post("/jobs/running-retry/retry", "");
    advance();
    lease("running-retry");
    define("absent", "'handler':'h'," + LATER);
  }

  private void createUnstarted() {
    create("scheduled", LATER);
    create("waiting", NOW);
    create("manual", "'manual':true");
    // Cancelling this job would end its dependent job, in a race with that job's own cancellation.
    post("/jobs", "{'id':'unlabeled'," + LATER + "}");
    create("dependent", "'after':['unlabeled']");
    create("daily-paused", DAILY);
    post("/jobs/daily-paused/pause", "");
  }

  private void createWebhooks() {
    String url = receiverUrl();
    node.callsTake(url + "calling", Duration.ofMinutes(5));
    for (String id : List.of("calling", "call-backoff")) {
      post(
          "/jobs",
          define(
              id,
              NOW
                  + ",'timeout':'10m','retry':{'initial_backoff':'1h'},'webhook_url':'"
                  + url
                  + id
                  + "'"));
    }
  }

  /// Returns the URL of a receiver that answers every call with 503.
  String receiverUrl() {
    return "http://127.0.0.1:" + receiver.getAddress().getPort() + "/";
  }

  private void createStarted() {
    run("running", "", "heartbeat", "");
    run("released", "", "release", "{'delay':'10m'}");
    run("sleeping", "", "suspend", SLEEP);
    run("snoozed", "", "suspend", "{'delay':'1h'}");
    run("awaiting-event", "", "suspend", EVENT);
    run("awaiting-both", "", "suspend", "{'waits':[" + SLEEP + "," + EVENT + "]}");
    for (String id : List.of("backoff", "held", "queued-retry", "running-retry")) {
      run(id, "", "fail", BACKOFF);
    }
    post("/jobs/held/pause", "{'hold_retries':true}");
  }

  private void createFinished() {
    run("completed", "", "complete", "");
    run("failed", "", "fail", FINAL);
    create("skipped", "'after':['failed']");
    create("cancelled", LATER);
    post("/jobs/cancelled/cancel", "");
    run("key-lost", ",'unique_key':'a'", "fail", FINAL);
    create("key-holder", LATER + ",'unique_key':'a'");
    run("key-free-1", ",'unique_key':'b'", "fail", FINAL);
    run("key-free-2", ",'unique_key':'b'", "fail", FINAL);
  }

  private void createParent() {
    create("parent", NOW);
    String lease = lease("parent");
    String children =
        post(
            lease + "/children",
            "{'name':'g','jobs':[{'key':'c','queue':'q','handler':'c','delay':'1h','labels':{'all':'yes'}}]}");
    define(first("id", children), "'handler':'c'," + LATER);
    post(lease + "/suspend", "{'children':'g'}");
  }

  private String define(String id, String fields) {
    String job = "{'id':'%s','queue':'q','labels':{'all':'yes'},%s}".formatted(id, fields);
    definitions.put(id, job);
    return job;
  }

  private void create(String id, String fields) {
    post("/jobs", define(id, "'handler':'" + id + "'," + fields));
  }

  private void run(String id, String fields, String report, String body) {
    create(id, NOW + fields);
    report(id, report, body);
  }

  private void report(String id, String report, String body) {
    post(lease(id) + "/" + report, body);
  }

  private String lease(String id) {
    return "/leases/" + first("token", poll("q", id));
  }

  private String poll(String queue, String handler) {
    String poll = "{'worker':'w','handlers':['" + handler + "'],'wait':'0s','resumable':true}";
    return post("/queues/" + queue + "/leases", poll);
  }

  /// Leases an execution and sends a report. Returns false if none is ready.
  boolean work(String queue, String handler, String report, String body) {
    settle();
    String leases = poll(queue, handler);
    if (!leases.contains("'token'")) {
      return false;
    }
    post("/leases/" + first("token", leases) + "/" + report, body);
    return true;
  }

  private static String first(String field, String json) {
    return Pattern.compile("'" + field + "':'([^']+)'")
        .matcher(json)
        .results()
        .findFirst()
        .orElseThrow(() -> new AssertionError(json))
        .group(1);
  }

  /// Waits until the scheduler has reacted to all requests.
  void settle() {
    advance(Duration.ZERO);
  }

  private void advance() {
    advance(Duration.ofSeconds(1));
  }

  void advance(Duration by) {
    node.move(new TestClock.Move(null, by, false, 100_000));
  }

  String post(String path, String body) {
    Result result = send("POST", path, body);
    assertTrue(result.status < 300, () -> path + ": " + result);
    return result.text;
  }

  /// @param headers pairs of a name and a value
  Result send(String method, String path, String body, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(node.url() + path))
            .header("Content-Type", "application/json")
            .method(method, HttpRequest.BodyPublishers.ofString(body.replace('\'', '"')));
    if (headers.length > 0) {
      request.headers(headers);
    }
    var response = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString()).join();
    return new Result(
        response.statusCode(),
        response.body().replace('"', '\''),
        response.headers().allValues("Warning"));
  }

  /// Runs a command of the CLI. The warnings are the lines of its standard error.
  Result cli(String command, String input) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ByteArrayOutputStream err = new ByteArrayOutputStream();
    int status =
        new CommandLineClient()
            .run(
                List.of(command.split(" ")),
                Map.of("SCHEDULED_DB_URL", node.url()),
                new ByteArrayInputStream(input.replace('\'', '"').getBytes(UTF_8)),
                out,
                err);
    return new Result(status, out.toString(UTF_8), err.toString(UTF_8).lines().toList());
  }

  @Override
  public void close() {
    http.close();
    node.close();
    receiver.stop(0);
  }
}
