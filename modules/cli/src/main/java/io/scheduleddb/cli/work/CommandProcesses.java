package io.scheduleddb.cli.work;

import java.io.IOException;
import java.io.InputStream;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// A command that runs in its own session, so that it can be stopped with everything that it
/// started, and so that Ctrl-C reaches only the worker.
final class CommandProcesses implements AutoCloseable {
  private static final Duration EXIT_CHECK_INTERVAL = Duration.ofMillis(250);

  /// Moves the pipe of standard error to descriptor 3, and merges standard error into the output.
  private static final String REDIRECT = "exec \"$@\" 3>&2 2>&1";

  /// The JDK closes a process's output when the process exits, which would kill a background
  /// process at its next write. In contrast, `cat` reads until the last writer is done.
  private static final String RELAY = "cat; exec cat >/dev/null";

  private final ProcessSupervisor supervisor;
  private final Process shell;
  private final Process relay;

  private CommandProcesses(ProcessSupervisor supervisor, List<Process> pipeline) {
    this.supervisor = supervisor;
    this.shell = pipeline.getFirst();
    this.relay = pipeline.getLast();
  }

  /// Starts the command of `builder`.
  static CommandProcesses start(ProcessBuilder builder) throws IOException {
    var supervisor = new ProcessSupervisor();
    List<String> command = inNewSession(supervisor.markingStatement() + REDIRECT);
    command.add("sh");
    command.addAll(builder.command());
    builder.environment().put(ProcessSupervisor.MARKER, supervisor.id());
    try {
      builder.command(command).redirectErrorStream(false);
      var processes =
          new CommandProcesses(
              supervisor, ProcessBuilder.startPipeline(List.of(builder, helper(RELAY))));
      supervisor.watch(processes.shell);
      return processes;
    } catch (IOException | RuntimeException e) {
      supervisor.close();
      throw e;
    }
  }

  private static ProcessBuilder helper(String script) {
    return new ProcessBuilder(inNewSession(script)).redirectError(Redirect.DISCARD);
  }

  private static List<String> inNewSession(String script) {
    return new ArrayList<>(List.of("setsid", "/bin/sh", "-c", script));
  }

  /// Returns the command's shell, which leads the session.
  Process shell() {
    return shell;
  }

  /// Returns the combined standard output and standard error.
  InputStream output() {
    return relay.getInputStream();
  }

  /// Returns what the command writes to descriptor 3.
  InputStream reports() {
    return shell.getErrorStream();
  }

  /// Sends SIGTERM to all processes, and SIGKILL to those that outlast the grace period.
  void stop(Duration gracePeriod) {
    boolean isAnyLeft = supervisor.signal("TERM");
    long deadline = System.nanoTime() + gracePeriod.toNanos();
    while (isAnyLeft && deadline - System.nanoTime() > 0) {
      try {
        if (shell.isAlive()) {
          shell.waitFor(Duration.ofNanos(deadline - System.nanoTime()));
        } else {
          Thread.sleep(EXIT_CHECK_INTERVAL);
        }
      } catch (InterruptedException e) {
        // A second reason to stop doesn't shorten the grace period.
      }
      isAnyLeft = supervisor.signal("0");
    }
    supervisor.signal("KILL");
    if (shell.isAlive()) {
      shell.descendants().forEach(ProcessHandle::destroyForcibly);
      shell.toHandle().destroyForcibly();
    }
  }

  /// Ends the supervision. Remaining processes keep running.
  @Override
  public void close() {
    supervisor.close();
  }
}
