package io.scheduleddb.server.zones;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// Reads and writes `tzdb.dat`, the file in which a JDK keeps its time zone data.
///
/// After a fixed header with the version, the file has three lists, each preceded by its length:
/// the zone names, the distinct rules, and pairs of indexes that assign rules to names.
public final class TzdbFile {
  /// Format 1, the string "TZDB", and the number of versions, which is always 1.
  private static final byte[] HEADER = {1, 0, 4, 'T', 'Z', 'D', 'B', 0, 1};

  /// The maximum file size. A real file is about 100 KB.
  private static final long MAX_BYTES = 4 << 20;

  private TzdbFile() {}

  /// Returns the file of the running JVM.
  public static Path ofRuntime() {
    return Path.of(System.getProperty("java.home"), "lib", "tzdb.dat");
  }

  /// @throws IOException if the file is unreadable, truncated or in another format
  public static ZoneDatabase read(Path file) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      if (Files.size(file) > MAX_BYTES || !Arrays.equals(in.readNBytes(HEADER.length), HEADER)) {
        throw new IOException("it is not a tzdb.dat file");
      }
      ZoneDatabase database = new ZoneDatabase(in.readUTF());
      List<String> names = new ArrayList<>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        names.add(in.readUTF());
      }
      List<byte[]> rules = new ArrayList<>();
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        rules.add(in.readNBytes(in.readUnsignedShort()));
      }
      for (int left = in.readUnsignedShort(); left > 0; left--) {
        database.putEncoded(names.get(in.readUnsignedShort()), rules.get(in.readUnsignedShort()));
      }
      return database;
    } catch (EOFException | IndexOutOfBoundsException e) {
      throw new IOException("it is truncated or damaged", e);
    }
  }

  public static void write(ZoneDatabase database, Path file) throws IOException {
    Map<String, Integer> indexByRules = new LinkedHashMap<>();
    List<Integer> indexes = new ArrayList<>();
    for (byte[] rules : database.encoded().values()) {
      indexByRules.putIfAbsent(HexFormat.of().formatHex(rules), indexByRules.size());
      indexes.add(indexByRules.get(HexFormat.of().formatHex(rules)));
    }
    try (DataOutputStream out =
        new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)))) {
      out.write(HEADER);
      out.writeUTF(database.version());
      out.writeShort(database.names().size());
      for (String name : database.names()) {
        out.writeUTF(name);
      }
      out.writeShort(indexByRules.size());
      for (String rules : indexByRules.keySet()) {
        out.writeShort(rules.length() / 2);
        out.write(HexFormat.of().parseHex(rules));
      }
      out.writeShort(indexes.size());
      for (int name = 0; name < indexes.size(); name++) {
        out.writeShort(name);
        out.writeShort(indexes.get(name));
      }
      // java.util.TimeZone expects the file to end with a list of aliases. The list is empty,
      // because each alias has already been written as a zone.
      out.writeShort(0);
    }
  }
}
