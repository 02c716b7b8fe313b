package io.scheduleddb.portable;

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
    Class.forName("io.scheduleddb.server.Main")
        .getMethod("main", String[].class)
        .invoke(null, (Object) arguments);
  }
}
