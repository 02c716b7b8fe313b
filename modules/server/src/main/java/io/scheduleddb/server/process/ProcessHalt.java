package io.scheduleddb.server.process;

import io.scheduleddb.api.FailStop;
import java.util.concurrent.atomic.AtomicBoolean;

/// Ends the process when the node can't continue. Prints one line to stderr and halts without
/// running the shutdown hooks, which would wait for failed components. Replaying the log at the
/// next start repairs the store.
public final class ProcessHalt implements FailStop {
  /// The exit code: EX_SOFTWARE of sysexits.h.
  public static final int EXIT_CODE = 70;

  private final AtomicBoolean ending = new AtomicBoolean();

  @Override
  public void fail(String what, Throwable cause) {
    if (ending.compareAndSet(false, true)) {
      halt(EXIT_CODE, what + ": " + describe(cause));
    }
  }

  /// Describes a failure. If the node detected the failure itself, returns only the message,
  /// without the exception's class.
  static String describe(Throwable cause) {
    String message = cause.getMessage();
    boolean own = cause.getClass() == IllegalStateException.class && cause.getCause() == null;
    return own && message != null ? message : chain(cause);
  }

  /// Prints the reason on one line and halts immediately.
  public static void halt(int exitCode, String why) {
    say(why);
    Runtime.getRuntime().halt(exitCode);
  }

  public static void say(String why) {
    System.err.println("FATAL: " + why);
    System.err.flush();
  }

  /// Returns `cause` and its causes on one line, omitting causes whose message is already included.
  static String chain(Throwable cause) {
    StringBuilder line = new StringBuilder(cause.toString());
    for (Throwable next = cause.getCause(); next != null; next = next.getCause()) {
      String message = next.getMessage();
      if (message == null || line.indexOf(message) < 0) {
        line.append(" <- ").append(next);
      }
    }
    return line.toString().replaceAll("\\p{Cntrl}+", " ");
  }
}
