package io.scheduleddb.cli.work;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/// A command that runs in its own session and process group, so that it can be stopped with
/// everything that it started, and so that Ctrl-C reaches only the worker.
///
/// Java can't signal a process group, so a small shell script, the supervisor, does that. The
/// supervisor also kills the group if its input ends without notice, which means that the worker
/// has died. Otherwise the command would keep running next to its retry on another worker.
final class ProcessGroup implements AutoCloseable {
  /// Reads the group's ID, and then one signal name per line until `done`.
  private static final String SUPERVISOR =
      """
      read -r group || exit
      while read -r signal; do
        [ "$signal" = done ] && exit
        kill -s "$signal" -- "-$group"
      done
      kill -s KILL -- "-$group"
      """;

  /// Moves the pipe of standard error to descriptor 3, and merges standard error into the output.
  private static final String REDIRECT = "exec \"$@\" 3>&2 2>&1";

  /// The JDK closes a process's output when the process exits, which would kill a background
  /// process at its next write. In contrast, `cat` reads until the last writer is done.
  private static final String RELAY = "cat; exec cat >/dev/null";

  private final Process supervisor;
  private final Process shell;
  private final Process relay;

  /// Processes that may have left the group, as `timeout` and shells with job control do.
  private final List<ProcessHandle> descendants = new ArrayList<>();

  private ProcessGroup(Process supervisor, List<Process> pipeline) {
    this.supervisor = supervisor;
    this.shell = pipeline.getFirst();
    this.relay = pipeline.getLast();
  }

  /// Starts the command of `builder`.
  static ProcessGroup start(ProcessBuilder builder) throws IOException {
    List<String> command = inNewSession(REDIRECT);
    command.add("sh");
    command.addAll(builder.command());
    Process supervisor = helper(SUPERVISOR).redirectOutput(Redirect.DISCARD).start();
    try {
      builder.command(command).redirectErrorStream(false);
      var group =
          new ProcessGroup(
              supervisor, ProcessBuilder.startPipeline(List.of(builder, helper(RELAY))));
      group.tell(Long.toString(group.shell.pid()));
      return group;
    } catch (IOException | RuntimeException e) {
      supervisor.destroy();
      throw e;
    }
  }

  private static ProcessBuilder helper(String script) {
    return new ProcessBuilder(inNewSession(script)).redirectError(Redirect.DISCARD);
  }

  private static List<String> inNewSession(String script) {
    return new ArrayList<>(List.of("setsid", "/bin/sh", "-c", script));
  }

  /// Returns the command's shell, which leads the group.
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

  /// Sends SIGTERM to the group.
  void terminate() {
    descendants.addAll(shell.descendants().toList());
    tell("TERM");
  }

  /// Sends SIGKILL to the group, and to the descendants that have left it.
  void kill() {
    descendants.addAll(shell.descendants().toList());
    tell("KILL");
    shell.toHandle().destroyForcibly();
    descendants.forEach(ProcessHandle::destroyForcibly);
  }

  /// Ends the supervision, once the signals have been sent. Remaining processes keep running.
  @Override
  public void close() {
    tell("done");
    supervisor.onExit().join();
  }

  private void tell(String line) {
    try {
      OutputStream input = supervisor.getOutputStream();
      input.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
      input.flush();
    } catch (IOException e) {
      // Someone has killed the supervisor. kill() still reaches the shell and its descendants.
    }
  }
}
