package io.scheduleddb.server.zones;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;

/// Writes time zone files for tests.
final class ZoneFiles {
  private ZoneFiles() {}

  /// Returns a TZif file with one change between two offsets, which are given in hours.
  static byte[] tzif(int before, Instant change, int after, String footer) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    header(out, 0, 1);
    out.write(new byte[7]);
    header(out, 1, 2);
    out.writeLong(change.getEpochSecond());
    out.writeByte(1);
    for (int hours : new int[] {before, after}) {
      out.writeInt(hours * 3_600);
      out.writeShort(0);
    }
    out.writeByte(0);
    out.writeBytes("\n" + footer + "\n");
    return bytes.toByteArray();
  }

  private static void header(DataOutputStream out, int changes, int types) throws IOException {
    out.writeBytes("TZif2");
    out.write(new byte[15 + 3 * Integer.BYTES]);
    out.writeInt(changes);
    out.writeInt(types);
    out.writeInt(1);
  }

  /// Writes a zoneinfo directory in which New York moves to UTC-4 permanently in 2030.
  static Path zoneinfo(Path directory, String version) throws IOException {
    Files.createDirectories(directory.resolve("Etc"));
    Files.createDirectories(directory.resolve("America"));
    Files.write(directory.resolve("Etc/UTC"), tzif(0, Instant.EPOCH, 0, "UTC0"));
    Files.write(
        directory.resolve("America/New_York"),
        tzif(-5, Instant.parse("2030-01-01T00:00:00Z"), -4, "AST4"));
    Files.writeString(
        directory.resolve("tzdata.zi"),
        """
        # version %s
        Z Etc/UTC 0 - UTC
        Z EST5EDT -5 u E%%sT
        Z America/New_York -5 - EST 2030
        -4 - AST
        L America/New_York US/Eastern
        L US/Eastern US/Michigan
        """
            .formatted(version));
    return directory;
  }
}
