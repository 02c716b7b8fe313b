import io.scheduleddb.server.zones.TzdbFile;
import io.scheduleddb.server.zones.ZoneDatabase;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.util.jar.JarFile;
import org.joda.time.DateTimeZone;

/// Replaces the time zone data that jlink copied from the JDK with that of Joda-Time, unless the
/// JDK's is newer. JDKs are updated quarterly, while Joda-Time follows each IANA release. Run it in
/// source-file mode, with Joda-Time and the server on the class path: `java UpdateTimeZones.java
/// <image> <minimum version>`.
final class UpdateTimeZones {
  private UpdateTimeZones() {}

  static void main(String[] args) throws IOException, URISyntaxException {
    Path file = Path.of(args[0], "lib", "tzdb.dat");
    String minimum = args[1];
    ZoneDatabase jdk = TzdbFile.read(file);
    ZoneDatabase joda = new ZoneDatabase(jodaVersion());
    if (jdk.isOlderThan(minimum) && joda.isOlderThan(minimum)) {
      System.err.printf(
          "The image needs time zone data %s or later, but Joda-Time has %s and the JDK has %s."
              + " Raise joda-time.version in jlink/image/pom.xml.%n",
          minimum, joda.version(), jdk.version());
      System.exit(1);
    }
    if (!joda.isOlderThan(jdk.version())) {
      for (String name : DateTimeZone.getAvailableIDs()) {
        joda.put(name, new JodaZone(DateTimeZone.forID(name)).rules());
      }
      joda.addMissingFrom(jdk);
      TzdbFile.write(joda, file);
    }
  }

  private static String jodaVersion() throws IOException, URISyntaxException {
    File jar =
        new File(DateTimeZone.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    try (JarFile content = new JarFile(jar)) {
      return content.getManifest().getMainAttributes().getValue("Time-Zone-Database-Version");
    }
  }
}
