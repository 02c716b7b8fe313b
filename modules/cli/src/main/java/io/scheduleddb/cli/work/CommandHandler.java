package io.scheduleddb.cli.work;

import io.scheduleddb.api.delivery.AttemptOutput;
import io.scheduleddb.cli.receiver.ListedCommand;
import io.scheduleddb.client.JobContext;
import io.scheduleddb.client.JobFailedException;
import io.scheduleddb.client.StopReason;
import io.scheduleddb.client.WorkHandler;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Runs one listed command for each attempt of a job.
record CommandHandler(ListedCommand command, ExitPolicy exitPolicy, WorkerOutput output)
    implements WorkHandler {
  /// The time for sending signals and reading the last output, in addition to the grace period.
  private static final Duration STOP_MARGIN = Duration.ofSeconds(10);

  /// How long to wait for the lines that are still in a pipe when the shell exits. The wait ends
  /// sooner unless a background process holds the pipe open.
  private static final Duration DRAIN_TIME = Duration.ofMillis(750);

  @Override
  public Optional<Duration> stopTimeout() {
    return Optional.of(exitPolicy.gracePeriod().plus(STOP_MARGIN));
  }

  @Override
  public void handle(JobContext job) {
    String id = job.executionId();
    output.say(id + ": attempt " + job.attempt() + " started");
    try {
      run(job);
    } catch (JobFailedException e) {
      output.say(id + ": " + e.getMessage());
      // The worker's own stack is unrelated to the command.
      e.setStackTrace(new StackTraceElement[0]);
      throw e;
    }
    output.say(id + ": exit code 0");
    // The command has succeeded, even if it was asked to stop afterward.
    Thread.interrupted();
  }

  private void run(JobContext job) {
    try (var inputs = new CommandInputs(command, job);
        var processes = CommandProcesses.start(inputs.processBuilder())) {
      // A command may write more than a pipe holds before it reads its input.
      Thread.ofPlatform()
          .daemon()
          .name("command-input")
          .start(() -> inputs.feed(processes.shell()));
      supervise(processes, job);
    } catch (IOException e) {
      throw new JobFailedException("cannot run the command: " + e.getMessage());
    }
  }

  /// Waits for the command, and throws unless it succeeds.
  private void supervise(CommandProcesses processes, JobContext job) {
    Process shell = processes.shell();
    var reports = new CommandReports(job, line -> output.show(job.executionId() + " | " + line));
    var outputLines =
        new LineReader(
            processes.output(),
            AttemptOutput.MAX_TEXT_BYTES,
            line -> {
              reports.output(line);
              output.throttle(shell::isAlive);
            });
    var reportLines =
        new LineReader(processes.reports(), CommandReports.MAX_LINE_BYTES, reports::report);
    String stopReason = awaitExit(shell, job);
    if (stopReason != null) {
      processes.stop(exitPolicy.gracePeriod());
    }
    int exitCode = shell.onExit().join().exitValue();
    drain(reportLines);
    drain(outputLines);
    reports.finish(exitCode, stopReason == null && exitCode == 0);
    if (stopReason != null) {
      throw new JobFailedException(stopReason);
    }
    if (exitCode != 0) {
      String error = "exit code " + exitCode;
      Duration rateLimit = reports.rateLimit();
      if (rateLimit != null) {
        JobFailedException limited =
            JobFailedException.rateLimited(rateLimit, "rate limited; " + error);
        throw reports.holdsWholeQueue() ? limited.wholeQueue() : limited;
      }
      throw exitPolicy.finalExitCodes().contains(exitCode)
          ? JobFailedException.permanent(error)
          : new JobFailedException(error);
    }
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
      return shell.isAlive() ? "the command was stopped because " + why(job) : null;
    }
  }

  private static String why(JobContext job) {
    return switch (job.stopReason().orElse(StopReason.SHUTDOWN)) {
      case CANCELLED -> "its job was cancelled";
      case REPLACED -> "a newer execution replaced it";
      case LEASE_LOST ->
          job.isTimedOut() ? "it exceeded its job's work_timeout" : "its lease has ended";
      case SHUTDOWN -> "the worker is shutting down";
    };
  }

  private static void drain(LineReader reader) {
    try {
      reader.awaitEnd(DRAIN_TIME);
    } catch (InterruptedException e) {
      // The command has already exited, so its outcome stands.
    }
  }
}
