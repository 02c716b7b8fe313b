package io.scheduleddb.cli.work;

import java.io.IOException;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/// A shell script that finds and signals all processes of one command. It is a separate process so
/// that it can kill them when the worker dies. They would otherwise run next to their retry.
///
/// A process belongs to the command if it is in the command's session, like those under `timeout`;
/// if its parent belongs to it, like those under `setsid`; or if it has inherited [#MARKER], like a
/// daemon. Once found, it is remembered by its ID and start time, because its parent may exit
/// first.
///
/// A daemon can also clear its environment. The second marker is therefore a unique, very large
/// soft limit for the resident set size, which every process inherits and Linux doesn't enforce.
final class ProcessSupervisor implements AutoCloseable {
  static final String MARKER = "SCHEDULED_COMMAND_ID";

  /// Reads the session's ID, and then one signal name per line. It answers each with whether a
  /// process received the signal. Within the session it signals whole process groups, which
  /// includes processes that were forked after the search.
  private static final String SCRIPT =
      """
      trap '' PIPE
      export LC_ALL=C
      marker=$1 limit=$2 known=' ' newline='
      '
      read -r stat </proc/$$/stat
      set -- ${stat##*) }
      born=${20}

      # The arguments are the fields of /proc/PID/stat from the state on.
      inspect() {
        [ $# -gt 20 ] && [ "$1" != Z ] && [ "${20}" -ge "$born" ] || return
        case $members in *" $pid "*) return ;; esac
        target=$pid
        if [ "$4" = "$session" ]; then
          target=-$3
        else
          case $members$known in
            *" $2 "* | *" $pid:${20} "*) ;;
            *) case $marked in *"/$pid/"*) ;; *) others="$others /proc/$pid/environ /proc/$pid/limits"; return ;; esac ;;
          esac
        fi
        members="$members$pid " found="$found$pid:${20} " again=true
        case $targets in *" $target "*) ;; *) targets="$targets$target " ;; esac
      }

      send() {
        set +f
        table=$(grep -as '' /proc/[0-9]*/stat)
        set -f
        members=' ' targets=' ' found=' ' marked= again=true
        [ -n "$table" ] || targets=-$session
        while $again; do
          again=false others= IFS=$newline
          for stat in $table; do
            IFS=/
            for pid in ${stat#/proc/}; do break; done
            IFS=')'
            for fields in $stat; do :; done
            IFS=' '
            inspect $fields
          done
          if [ -z "$marked" ]; then
            marked=:$(grep -lsF -e "$marker" -e " $limit " /dev/null $others) && again=true
          fi
        done
        known=$found received=false
        for target in $targets; do kill -s "$1" -- "$target" && received=true; done
        $received
      }

      kill_all() {
        for round in 1 2 3 4 5 6 7 8 9 10; do send KILL || return; done
      }

      read -r session || session=unknown
      while read -r signal; do
        case $signal in
          KILL) kill_all ;;
          *) send "$signal" ;;
        esac && printf y || printf n
      done
      kill_all
      """;

  private final String id = UUID.randomUUID().toString();
  private final long limitKb = ThreadLocalRandom.current().nextLong(1L << 50, 1L << 51);
  private final Process script;

  ProcessSupervisor() throws IOException {
    script =
        new ProcessBuilder(
                "setsid",
                "/bin/sh",
                "-c",
                SCRIPT,
                "sh",
                MARKER + "=" + id,
                Long.toString(limitKb * 1024))
            .redirectError(Redirect.DISCARD)
            .start();
  }

  /// Returns the value of [#MARKER] that the command must have.
  String id() {
    return id;
  }

  /// Returns the shell statement that sets the second marker, unless there is a limit already.
  String markingStatement() {
    return "{ [ \"$(ulimit -m)\" = unlimited ] && ulimit -S -m " + limitKb + "; } 2>/dev/null; ";
  }

  void watch(Process sessionLeader) {
    tell(Long.toString(sessionLeader.pid()));
  }

  /// Sends a signal, and returns whether any process received it. The signal `0` only checks that.
  boolean signal(String name) {
    tell(name);
    try {
      return script.getInputStream().read() == 'y';
    } catch (IOException e) {
      return false;
    }
  }

  /// Ends the supervision. Remaining processes keep running.
  @Override
  public void close() {
    script.destroyForcibly().onExit().join();
  }

  private void tell(String line) {
    try {
      OutputStream input = script.getOutputStream();
      input.write((line + "\n").getBytes(StandardCharsets.US_ASCII));
      input.flush();
    } catch (IOException e) {
      // Someone has killed the script. The worker can still kill the shell and its descendants.
    }
  }
}
