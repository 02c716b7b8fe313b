package io.scheduleddb.spring;

import io.scheduleddb.client.ApiRequest;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.client.launch.BundledJar;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.regex.Pattern;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.FileSystemUtils;

/**
 * Runs the node of the artifact {@code scheduled-db-dev} as a child process. The child exits when
 * its standard input closes, so it never outlives the application.
 */
final class DevelopmentNode implements AutoCloseable {
  private static final Log LOG = LogFactory.getLog(DevelopmentNode.class);
  private static final String JAR = "META-INF/scheduled-db-dev/scheduled-db.jar";
  private static final String DIRECTORY = ".scheduled-db";
  private static final int START_SECONDS = 60;
  private static final int STOP_SECONDS = 15;
  private static final int MAX_SHOWN_LINES = 10;

  /** The node would take other variables, such as {@code HTTP_PORT}, for its own settings. */
  private static final Pattern INHERITED =
      Pattern.compile("(?i)PATH|HOME|LANG|LC_.*|TZ|TE?MP(DIR)?|SystemRoot");

  private final Environment environment;
  private final ClassLoader loader;
  private final CompletableFuture<String> url = new CompletableFuture<>();
  private volatile @Nullable Process process;
  private volatile boolean isClosed;
  private @Nullable Path temporaryData;

  DevelopmentNode(Environment environment, ClassLoader loader) {
    this.environment = environment;
    this.loader = loader;
  }

  /** Starts the node and returns its URL, or throws because the application needs to name one. */
  String start() {
    URL jar = loader.getResource(JAR);
    if (jar == null) {
      throw missingUrl(
          "add the dependency io.scheduleddb:scheduled-db-dev to start a node during development, or run \"scheduled-db\". Tests get a node from io.scheduleddb:scheduled-db-test");
    }
    DeploymentCheck.evidence(environment, loader)
        .ifPresent(evidence -> {
          throw missingUrl("scheduled-db-dev starts no node, because " + evidence);
        });
    try {
      Path directory = directory();
      Path data = directory.resolve("data");
      var port = new DevelopmentPort(directory.resolve("port"));
      launch(BundledJar.unpack(jar), data, port.choose());
      String started = url.get(START_SECONDS, TimeUnit.SECONDS);
      awaitReady(started);
      port.save(started);
      LOG.info(
          "Started a development node with its data in %s. Its dashboard is at %s/ui"
              .formatted(data, started));
      return started;
    } catch (TimeoutException e) {
      throw new IllegalStateException(
          "the development node didn't start within %d seconds; the machine may be overloaded. To see the node's output, set logging.level.io.scheduleddb.spring=debug"
              .formatted(START_SECONDS),
          e);
    } catch (IOException e) {
      throw new IllegalStateException("the development node didn't start: " + e, e);
    } catch (ExecutionException e) {
      throw new IllegalStateException(
          "the development node didn't start. If another instance runs in this directory, set scheduled-db.url to its node. The output was:\n"
              + Objects.requireNonNull(e.getCause()).getMessage());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while the development node started", e);
    }
  }

  /** A node listens before it can serve requests. The client retries until it can. */
  private static void awaitReady(String url) {
    ScheduledDbClient.builder(url)
        .timeLimit(Duration.ofSeconds(START_SECONDS))
        .build()
        .send(ApiRequest.get("/deliveries"));
  }

  private static IllegalStateException missingUrl(String advice) {
    return new IllegalStateException(
        "scheduled-db.url is not set; set it to a URL such as http://localhost:8080, or set scheduled-db.enabled=false; "
            + advice);
  }

  /** A test must neither run the developer's jobs nor compete for their directory. */
  private Path directory() throws IOException {
    if (StackWalker.getInstance()
        .walk(frames ->
            frames.anyMatch(frame ->
                frame
                    .getClassName()
                    .matches("org\\.(junit|testng|springframework\\.test)\\..*")))) {
      temporaryData = Files.createTempDirectory("scheduled-db-");
      return temporaryData;
    }
    Path directory = Files.createDirectories(Path.of(DIRECTORY).toAbsolutePath());
    Files.writeString(directory.resolve(".gitignore"), "*\n");
    return directory;
  }

  private void launch(Path jar, Path data, int port) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-Xms32m",
            "--sun-misc-unsafe-memory-access=allow",
            "-Dscheduled-db.child=true",
            "-jar",
            jar.toString(),
            "--http-port=" + port,
            "--data-dir=" + data,
            "--log-format=json");
    builder.environment().keySet().removeIf(INHERITED.asMatchPredicate().negate());
    Process started = builder.redirectErrorStream(true).start();
    process = started;
    Thread.ofPlatform().name("scheduled-db-development-node").daemon().start(() -> read(started));
  }

  private void read(Process node) {
    Deque<String> latest = new ArrayDeque<>();
    try (BufferedReader output = node.inputReader(StandardCharsets.UTF_8)) {
      for (String line = output.readLine(); line != null; line = output.readLine()) {
        latest.add(interpret(line));
        if (latest.size() > MAX_SHOWN_LINES) {
          latest.remove();
        }
      }
    } catch (IOException e) {
      latest.add(e.toString());
    }
    if (!url.completeExceptionally(new IOException(String.join("\n", latest))) && !isClosed) {
      LOG.warn("The development node has stopped:\n" + String.join("\n", latest));
    }
  }

  /** Handles a line of the node's log, and returns its message. */
  private String interpret(String line) {
    JsonObject entry;
    try {
      entry = JsonObject.parse(line);
    } catch (IllegalArgumentException plainText) {
      return line;
    }
    if ("started".equals(entry.value("event"))) {
      entry.string("url").ifPresent(url::complete);
    }
    if ("error".equals(entry.value("level"))) {
      LOG.warn(line);
    } else {
      LOG.debug(line);
    }
    return entry.string("message").orElse(line);
  }

  @Override
  public void close() throws IOException {
    isClosed = true;
    Process running = process;
    if (running == null) {
      return;
    }
    try {
      running.getOutputStream().close();
      running.waitFor(STOP_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      running.destroyForcibly();
    }
    FileSystemUtils.deleteRecursively(temporaryData);
  }
}
