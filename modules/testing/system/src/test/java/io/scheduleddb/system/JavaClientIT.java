package io.scheduleddb.system;

import static io.scheduleddb.system.NodeUnderTest.IMAGE;
import static io.scheduleddb.system.NodeUnderTest.WAIT_TIMEOUT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.client.Job;
import io.scheduleddb.client.JobFilter;
import io.scheduleddb.client.Jobs;
import io.scheduleddb.client.NewJob;
import io.scheduleddb.client.ScheduledDbClient;
import io.scheduleddb.testkit.cluster.Await;
import io.scheduleddb.testkit.cluster.NodePlace;
import io.scheduleddb.testkit.cluster.ServerProcess;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.spi.ToolProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Uses the Java client as external programs do.
@Timeout(180)
class JavaClientIT {
  private static final String PAGE = "docs/sdks/java.md";
  private static final String SECRET = "whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw";
  private static final int JOBS = 200;

  @TempDir private static Path folder;
  private static ServerProcess node;

  @BeforeAll
  static void start() throws Exception {
    Path key = Files.writeString(folder.resolve("secrets.key"), "0123456789abcdef".repeat(4));
    Map<String, String> settings =
        Map.of("SECRETS_KEY_FILE", key.toString(), "SIGNING_SECRET", "signing", "SLOT_GAP", "1s");
    node = ServerProcess.started(IMAGE, folder, settings).awaitHealthy(WAIT_TIMEOUT);
  }

  @AfterAll
  static void stop() {
    node.close();
  }

  /// Responses are lost, and a retried request must not create a second job.
  @Test
  void storesEveryJobOnceWhenTheNodeIsKilled() throws Exception {
    Jobs jobs =
        ScheduledDbClient.builder(node.url()).timeLimit(Duration.ofMinutes(2)).build().jobs();
    NewJob job = NewJob.in(Duration.ofHours(1)).label("test", "kill");
    List<CompletableFuture<Job>> responses = new ArrayList<>();
    for (int i = 0; i < JOBS; i++) {
      responses.add(jobs.async().create(job));
    }
    responses.get(JOBS / 10).join();
    node.kill();
    node.start();
    assertEquals(JOBS, responses.stream().map(each -> each.join().id()).distinct().count());
    assertEquals(JOBS, jobs.list(new JobFilter().label("test", "kill")).count());
  }

  /// Once on the class path, and once as a module.
  @Test
  void runsTheProgramsOfTheManual() throws Exception {
    assertEquals(
        201,
        node.api()
            .send("PUT", "/secrets/signing", "{\"value\":\"" + SECRET + "\"}", Map.of())
            .status());
    int port = NodePlace.freePort();
    for (MarkdownPage.Block block : MarkdownPage.blocks(PAGE)) {
      // Blocks without a class are fragments for generated clients.
      if (block.language().equals("java") && block.text().contains("public class ")) {
        String name = block.text().replaceFirst("(?s).*?public class (\\w+).*", "$1");
        // Shorten the delays, which exist only so that readers can watch.
        String soon = block.text().replace("ofSeconds(3)", "ofMillis(1)").replace("5000", "1");
        String here = soon.replace("http://localhost:8080", node.url()).replace("9000", "" + port);
        Files.writeString(folder.resolve(name + ".java"), "package app;\n" + here);
      }
    }
    String path = ClientLibrary.PATH + File.pathSeparator + compiled(ClientLibrary.PATH);

    ProcessBuilder receiver = java("-cp", path, "app.VerifyingReceiver");
    receiver.environment().put("WEBHOOK_SECRET", SECRET);
    try (ListeningProgram receiving =
        ListeningProgram.start(receiver, folder.resolve("receiver.log"), port)) {
      Path outputFile = folder.resolve("reminder.log");
      Process reminder =
          java("--module-path", path, "-m", "app/app.Reminder")
              .redirectErrorStream(true)
              .redirectOutput(outputFile.toFile())
              .start();
      Await.LONG.untilValue(
          "the receiver prints the payload",
          () -> receiving.output(),
          it -> it.contains("says {text=Call Ada}"));
      assertEquals(0, reminder.waitFor(), () -> "see " + outputFile);
      assertTrue(Files.readString(outputFile).contains(" is due at "), () -> "see " + outputFile);
    }
  }

  private static ProcessBuilder java(String... arguments) {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.addFirst(Path.of(System.getProperty("java.home"), "bin/java").toString());
    return new ProcessBuilder(command);
  }

  /// Compiles the programs as a module, with no warnings allowed.
  private static Path compiled(String client) throws IOException {
    Path classes = folder.resolve("classes");
    Path descriptor = folder.resolve("module-info.java");
    Files.writeString(
        descriptor, "module app { requires io.scheduleddb.client; requires jdk.httpserver; }");
    List<String> arguments = new ArrayList<>(List.of("-Xlint:all"));
    arguments.addAll(List.of("-d", classes.toString(), "--module-path", client));
    // Otherwise javac uses this test's class path.
    arguments.addAll(List.of("-cp", folder.toString(), descriptor.toString()));
    arguments.add(folder.resolve("Reminder.java").toString());
    arguments.add(folder.resolve("VerifyingReceiver.java").toString());
    StringWriter outputFile = new StringWriter();
    PrintWriter out = new PrintWriter(outputFile);
    ToolProvider.findFirst("javac").orElseThrow().run(out, out, arguments.toArray(String[]::new));
    assertEquals("", outputFile.toString());
    return classes;
  }
}
