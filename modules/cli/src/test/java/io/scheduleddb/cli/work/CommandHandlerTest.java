package io.scheduleddb.cli.work;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.ErrorLine;
import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.cli.receiver.ListedCommand;
import io.scheduleddb.cli.terminal.CliException;
import io.scheduleddb.cli.terminal.JsonDocuments;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.JsonObject;
import io.scheduleddb.client.Predecessor;
import io.scheduleddb.client.StopReason;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
@Tag("extended")
@EnabledOnOs(OS.LINUX)
class CommandHandlerTest {
  private final RecordedJob job = new RecordedJob();

  private ExitPolicy exitPolicy = ExitPolicy.DEFAULT;
  private OutputStream printed = OutputStream.nullOutputStream();

  @TempDir private Path folder;

  private void run(String script) {
    run(new ListedCommand(script, "", Map.of(), Map.of(), folder.toString(), null));
  }

  private void run(ListedCommand command) {
    var output = new WorkerOutput(terminal());
    try {
      new CommandHandler(command, exitPolicy, output).handle(job);
    } finally {
      output.finish();
    }
  }

  private Terminal terminal() {
    var out = new PrintStream(printed, true, StandardCharsets.UTF_8);
    return new Terminal(
        Map.of(), InputStream.nullInputStream(), out, out, ZoneOffset.UTC, InstantSource.system());
  }

  private ExitPolicy read(String fields) throws IOException {
    Path file =
        Files.writeString(
            folder.resolve("commands.yaml"), "commands:\n  a: {run: x, " + fields + "}");
    return new CommandsFile(file.toString(), terminal(), null).read().get("a").exitPolicy();
  }

  private String output() {
    return JsonDocuments.read(job.result, "result").asJsonObject().getString("output");
  }

  @Test
  void aCommandGetsItsJobAsVariablesInputAndAFile() {
    job.payload = "{\"text\":\"$(touch injected) é\"}";
    job.predecessors = List.of(new Predecessor(JsonObject.parse("{\"job_id\":\"a\"}")));
    run(
        """
        echo $SCHEDULED_JOB_ID $WEBHOOK_ID $SCHEDULED_TIME $SCHEDULED_ATTEMPT $SCHEDULED_FENCE
        cat - "$SCHEDULED_AFTER_FILE"; echo "$SCHEDULED_AFTER_FILE" >&2
        """);
    List<String> lines = output().lines().toList();
    assertEquals(
        List.of(
            "export export@0 1970-01-01T00:00:00.000Z 2 42", job.payload, "[{\"job_id\":\"a\"}]"),
        lines.subList(0, 3));
    assertFalse(Files.exists(Path.of(lines.get(3))));
    assertFalse(Files.exists(folder.resolve("injected")));
  }

  @Test
  void aPayloadThatTheCommandCouldNotReadIsAnError() {
    job.payload = "1";
    var command = new ListedCommand("cat", "text", Map.of(), Map.of(), null, null);
    assertTrue(assertThrows(JobFailedException.class, () -> run(command)).isPermanent());
  }

  @Test
  void aCheckpointComesBackAsTheSameText() throws Exception {
    for (String text : List.of("007", "\"quoted\"", " Grüße 😀 $(id) \\n %s `x` ")) {
      Files.writeString(folder.resolve("report"), "checkpoint " + text + "\n");
      run("cat report >&3");
      run("printf '[%s]' \"$SCHEDULED_CHECKPOINT\"");
      assertEquals("[" + text + "]", output());
    }
  }

  @Test
  void textThatIsNotAsciiArrivesInUtf8() {
    run("mkdir é");
    String script = "printf '%s|' \"$A\" \"${PWD##*/}\" 'ü\\n'";
    run(new ListedCommand(script, "", Map.of(), Map.of("A", "ß\\c1\n"), folder + "/é", null));
    assertEquals("ß\\c1\n|é|ü\\n|", output());
    // Java can't name this directory in every locale.
    run("rmdir é");
  }

  @Test
  void reportsSetTheProgressAndResultButOutputDoesNot() {
    run(
        """
        echo 'checkpoint 1'; echo 'progress 0.9'
        printf 'progress .25\\nprogress 50%%\\nprogress 3/4 almost done\\nresult {"a": 1}' >&3
        """);
    assertEquals(List.of(0.25, 0.5, 0.75), job.fractions);
    assertTrue(job.messages.contains("almost done"));
    assertNull(job.checkpoint);
    assertEquals("{\"a\":1}", job.result);
  }

  @Test
  void anInvalidReportIsDescribedInTheOutput() {
    List<String> reports = List.of("progress 40", "progress 0/0", "result {", "chekpoint 1");
    run("printf '%s\\n' '" + String.join("' '", reports) + "' >&3");
    reports.forEach(each -> assertTrue(output().contains("invalid report \"" + each), output()));
    assertEquals(List.of(), job.fractions);
  }

  @Test
  void aFailureKeepsTheExitCodeAndTheEndOfTheOutput() {
    var failure =
        assertThrows(
            JobFailedException.class,
            () -> run("seq 20000; head -c 1000000 /dev/zero; echo disk full >&2; exit 3"));
    assertEquals("exit code 3", failure.getMessage());
    assertTrue(job.result.startsWith("{\"exit_code\":3,"), job.result);
    assertTrue(output().endsWith("disk full"), job.result);
  }

  @Test
  void anyOutputAndReportsGiveAResultThatTheServerKeepsWhole() {
    List<String> pieces =
        List.of("progress ", "result ", "1", "/", "%", "\"", "\\", "😀", "\0", "{");
    Random random = new Random(1);
    for (int i = 0; i < 100; i++) {
      CommandReports reports = new CommandReports(job, _ -> {});
      for (int line = 0; line < 20; line++) {
        StringBuilder text = new StringBuilder();
        random.ints(random.nextInt(30), 0, pieces.size()).forEach(n -> text.append(pieces.get(n)));
        reports.report(text.toString());
        reports.output(text.toString());
      }
      reports.finish(1, false);
      assertTrue(
          JsonObject.parse(job.result).toString().getBytes(StandardCharsets.UTF_8).length <= 1_024,
          job.result);
      assertFalse(output().isEmpty());
    }
    assertTrue(job.fractions.stream().allMatch(each -> each >= 0 && each <= 1));
  }

  @Test
  void cancellingStopsOrphansTooAndIsNoSuccessEvenIfTheCommandExitsWithZero() throws Exception {
    String script =
        """
        trap 'exit 0' TERM
        (sh -c 'trap "echo orphan stopped; exit" TERM; echo ready; sleep 600 & wait' &)
        sleep 600 & wait
        """;
    var attempt = new FutureTask<>(() -> assertThrows(JobFailedException.class, () -> run(script)));
    Thread thread = Thread.ofPlatform().start(attempt);
    assertEquals("ready", job.messages.take());
    job.stopReason = StopReason.CANCELLED;
    thread.interrupt();
    assertTrue(attempt.get().getMessage().endsWith("its job was cancelled"));
    assertTrue(output().contains("orphan stopped"), job.result);
  }

  @Test
  void aCommandThatIgnoresSigtermIsKilledAfterItsTimeout() {
    var command =
        new ListedCommand(
            "trap '' TERM; sleep 600", "", Map.of(), Map.of(), null, Duration.ofMillis(500));
    var failure = assertThrows(JobFailedException.class, () -> run(command));
    assertTrue(failure.getMessage().contains("exceeded its timeout"));
    assertFalse(job.result.contains("\"exit_code\":0"), job.result);
  }

  @Test
  void bothSignalsReachProcessesThatLeftTheGroupOrTheSession() throws Exception {
    Files.writeString(
        folder.resolve("stubborn"),
        """
        trap 'touch $1.term' TERM
        echo $$ > $1.pid; echo ready; exec >/dev/null 2>&1 3>&-
        for i in 1 2 3 4 5; do sleep 20 & wait; done
        """);
    String script =
        """
        (env -i timeout 60 sh stubborn group &)
        env -i setsid sh stubborn session &
        (ulimit -S -m unlimited; setsid sh stubborn daemon &)
        (env -i setsid sh stubborn bare &)
        cp /bin/sh 'a) * b'; timeout 60 './a) * b' stubborn name; echo end
        """;
    List<String> names = List.of("group", "session", "daemon", "bare", "name");
    var attempt = new FutureTask<>(() -> assertThrows(JobFailedException.class, () -> run(script)));
    Thread thread = Thread.ofPlatform().start(attempt);
    for (String name : names) {
      assertEquals("ready", job.messages.take(), name);
    }
    Process unrelated = new ProcessBuilder("sleep", "60").start();
    thread.interrupt();
    attempt.get();
    assertTrue(unrelated.isAlive());
    unrelated.destroy();
    for (String name : names) {
      assertTrue(Files.exists(folder.resolve(name + ".term")), name);
      long pid = Long.parseLong(Files.readString(folder.resolve(name + ".pid")).strip());
      assertEquals(Optional.empty(), ProcessHandle.of(pid).flatMap(each -> each.info().command()));
    }
  }

  @Test
  void aLongGracePeriodLastsUntilTheCleanupHasEnded() throws Exception {
    exitPolicy = read("grace_period: 1h, final_exit_codes: [143]");
    String script = "(trap 'sleep 4; echo cleaned; exit' TERM; sleep 60 & echo ready; wait) & wait";
    var attempt = new FutureTask<>(() -> assertThrows(JobFailedException.class, () -> run(script)));
    Thread thread = Thread.ofPlatform().start(attempt);
    assertEquals("ready", job.messages.take());
    thread.interrupt();
    assertFalse(attempt.get().isPermanent());
    assertTrue(output().endsWith("cleaned"), job.result);
  }

  @Test
  void onlyTheListedExitCodesAreFinal() throws Exception {
    exitPolicy = read("final_exit_codes: [64, 127]");
    assertTrue(assertThrows(JobFailedException.class, () -> run("exit 127")).isPermanent());
    assertFalse(assertThrows(JobFailedException.class, () -> run("exit 1")).isPermanent());
  }

  @Test
  void anInvalidExitPolicyIsRejectedWithItsFieldAndLine() {
    for (String field :
        List.of(
            "grace_period: 30",
            "grace_period: 2h",
            "final_exit_codes: [0]",
            "final_exit_codes: [256]",
            "final_exit_codes: 1-5",
            "final_exit_codes: [[1]]")) {
      String message = assertThrows(CliException.class, () -> read(field), field).text();
      assertTrue(message.contains("line 2: " + field.substring(0, field.indexOf(':'))), message);
    }
  }

  @Test
  void outputThatExceedsTheBufferIsPrintedCompletely() {
    var all = new ByteArrayOutputStream();
    printed = all;
    run("seq -f %0500g 20000");
    assertEquals(
        20_000,
        all.toString(StandardCharsets.UTF_8).lines().filter(line -> line.contains(" | ")).count());
  }

  @Test
  void aCommandThatCannotStartFailsWithTheReason() {
    var command = new ListedCommand("true", "", Map.of(), Map.of(), folder + "/absent", null);
    var failure = assertThrows(JobFailedException.class, () -> run(command));
    assertTrue(failure.getMessage().endsWith("absent\" doesn't exist"), failure.getMessage());
  }

  @Test
  void aFailingCommandCanReportARateLimit() {
    var failure =
        assertThrows(JobFailedException.class, () -> run("echo rate_limited 90 >&3; exit 1"));
    assertTrue(failure.isRateLimited());
    assertEquals(Optional.of(Duration.ofSeconds(90)), failure.retryDelay());
  }

  @Test
  void aLongResultStaysIntact() {
    run("echo \"result [$(seq -s', ' 100000 108999)]\" >&3");
    assertEquals(
        IntStream.range(100_000, 109_000).boxed().toList().toString().replace(" ", ""), job.result);
  }

  @Test
  void aResultThatIsTooLongToReadStaysTooLargeForTheServer() {
    run("echo \"result [$(seq -s, 200000)]\" >&3");
    assertTrue(job.result.length() > AttemptOutput.MAX_RESULT_BYTES);
  }

  @Test
  void aLongTraceKeepsItsMaskedErrorLine() {
    assertThrows(
        JobFailedException.class,
        () ->
            run(
                "echo 'java.io.IOException: pg://app:pw@db'; seq -f '  at A.b(A.java:%g)' 200; exit 1"));
    assertEquals("java.io.IOException: pg://app:***@db", ErrorLine.of(output()));
  }

  @Test
  void aMissingDirectoryIsNamed() {
    var command = new ListedCommand("true", "", Map.of(), Map.of(), folder + "/gone", null);
    assertEquals(
        "cannot run the command: the directory \"" + folder + "/gone\" doesn't exist",
        assertThrows(JobFailedException.class, () -> run(command)).getMessage());
  }
}
