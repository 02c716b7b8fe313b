package io.scheduleddb.cli.work;

import io.scheduleddb.cli.receiver.ListedCommand;
import io.scheduleddb.cli.terminal.Terminal;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.StopReason;
import io.scheduleddb.client.WorkHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Runs one listed command for each attempt of a job.
record CommandHandler(ListedCommand command, Terminal terminal) implements WorkHandler {
  /// The time between SIGTERM and SIGKILL. A worker that is closing waits five seconds for a
  /// handler that it has interrupted, so this must leave time for [#DRAIN_TIME].
  private static final Duration KILL_DELAY = Duration.ofSeconds(3);

  /// How long to wait for the lines that are still in a pipe when the shell exits. The wait ends
  /// sooner unless a background process holds the pipe open.
  private static final Duration DRAIN_TIME = Duration.ofMillis(750);

  @Override
  public void handle(JobContext job) {
    String id = job.webhookId();
    terminal.say(id + ": attempt " + job.attempt() + " started");
    String failure;
    try (var inputs = new CommandInputs(command, job);
        var group = ProcessGroup.start(inputs.processBuilder())) {
      // A command may write more than a pipe holds before it reads its input.
      Thread.ofPlatform().daemon().name("command-input").start(() -> inputs.feed(group.shell()));
      failure = supervise(group, job);
    } catch (IOException e) {
      failure = "cannot run the command: " + e.getMessage();
    } catch (JobFailedException e) {
      terminal.say(id + ": " + e.getMessage());
      throw e;
    }
    terminal.say(id + ": " + (failure == null ? "exit code 0" : failure));
    if (failure != null) {
      throw new JobFailedException(failure);
    }
  }

  /// Waits for the command, and returns why it failed, or null if it succeeded.
  private @Nullable String supervise(ProcessGroup group, JobContext job) {
    var reports = new CommandReports(job, line -> show(job.webhookId() + " | " + line));
    var output = new LineReader(group.output(), reports::output);
    var reportLines = new LineReader(group.reports(), reports::report);
    String failure = awaitExit(group.shell(), job);
    if (failure != null) {
      stop(group, output);
    }
    int exitCode = group.shell().onExit().join().exitValue();
    drain(reportLines);
    drain(output);
    reports.finish(exitCode, failure == null && exitCode == 0);
    return failure == null && exitCode != 0 ? "exit code " + exitCode : failure;
  }

  /// Returns null when the shell has exited, or the reason to stop it.
  private @Nullable String awaitExit(Process shell, JobContext job) {
    Duration timeout = command.timeout();
    try {
      if (timeout == null) {
        shell.waitFor();
        return null;
      }
      return shell.waitFor(timeout) ? null : "the command exceeded its timeout and was stopped";
    } catch (InterruptedException e) {
      return shell.isAlive() ? "the command was stopped because " + why(job.stopReason()) : null;
    }
  }

  private static String why(Optional<StopReason> reason) {
    return switch (reason.orElse(StopReason.SHUTDOWN)) {
      case CANCELLED -> "its job was cancelled";
      case REPLACED -> "a newer execution replaced it";
      case LEASE_LOST -> "its lease has ended";
      case SHUTDOWN -> "the worker is shutting down";
    };
  }

  /// Gives the processes time to clean up. The end of the output shows that all have exited.
  private static void stop(ProcessGroup group, LineReader output) {
    long deadline = System.nanoTime() + KILL_DELAY.toNanos();
    group.terminate();
    try {
      group.shell().waitFor(KILL_DELAY);
      output.awaitEnd(Duration.ofNanos(deadline - System.nanoTime()));
    } catch (InterruptedException e) {
      // A second reason to stop shortens the wait.
    }
    group.kill();
  }

  private static void drain(LineReader reader) {
    try {
      reader.awaitEnd(DRAIN_TIME);
    } catch (InterruptedException e) {
      // The command has already exited, so its outcome stands.
    }
  }

  private void show(String line) {
    terminal.show(line);
    terminal.out().flush();
  }
}
