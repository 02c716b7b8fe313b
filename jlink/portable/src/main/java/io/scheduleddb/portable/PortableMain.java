package io.scheduleddb.portable;

import java.io.IOException;
import java.io.OutputStream;

/**
 * The main class of the portable jar, which takes the place of the image's launcher. It is compiled
 * for Java 17, so that it can explain which version the server needs.
 */
public final class PortableMain {
  private static final int JAVA_VERSION = 25;
  private static final int EX_UNAVAILABLE = 69;

  private PortableMain() {}

  /** Runs a node or a command. */
  public static void main(String[] arguments) throws ReflectiveOperationException {
    int version = Runtime.version().feature();
    if (version < JAVA_VERSION) {
      System.err.printf(
          "scheduled-db: Java %d or later is required, but %s is Java %d%n",
          JAVA_VERSION, System.getProperty("java.home"), version);
      System.exit(EX_UNAVAILABLE);
    }
    System.setProperty("scheduled-db.portable", "true");
    // As in the image, a proxy's password may be sent to open a tunnel.
    System.getProperties().putIfAbsent("jdk.http.auth.tunneling.disabledSchemes", "");
    if (Boolean.getBoolean("scheduled-db.child")) {
      followParent();
    }
    Class.forName("io.scheduleddb.server.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments);
  }

  /**
   * Makes the node stop when its standard input ends, and so with the application that started it.
   * Ctrl-C reaches both processes, but the application needs the node until it has shut down.
   */
  private static void followParent() {
    Thread watch = new Thread(PortableMain::exitAfterInput, "parent-watch");
    watch.setDaemon(true);
    watch.start();
    try {
      Class<?> signal = Class.forName("sun.misc.Signal");
      Class<?> handler = Class.forName("sun.misc.SignalHandler");
      signal
          .getMethod("handle", signal, handler)
          .invoke(
              null,
              signal.getConstructor(String.class).newInstance("INT"),
              handler.getField("SIG_IGN").get(null));
    } catch (ReflectiveOperationException unsupported) {
      // The node then stops at the same time as the application.
    }
  }

  private static void exitAfterInput() {
    try {
      System.in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException closed) {
      // The parent is gone.
    }
    System.exit(0);
  }
}
