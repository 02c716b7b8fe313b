package io.scheduleddb.server.zones;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/// Reads time zone data as Linux installs it in `/usr/share/zoneinfo`: one TZif file per zone, and
/// `tzdata.zi`, which states the version and lists all zones and aliases.
///
/// Aliases are resolved through that list, because some distributions ship the files of old names
/// such as `US/Eastern` in an optional package.
final class ZoneinfoDirectory {
  private static final String INDEX = "tzdata.zi";
  private static final String VERSION_PREFIX = "# version ";
  private static final Pattern NAME = Pattern.compile("[\\w+-]+(/[\\w+-]+)*");

  /// The maximum file size. The largest real file, `tzdata.zi`, is about 110 KB.
  private static final int MAX_FILE_BYTES = 1 << 20;

  private static final int MAX_ALIAS_DEPTH = 8;

  private ZoneinfoDirectory() {}

  /// @throws IOException if a file is missing or invalid
  static ZoneDatabase read(Path directory) throws IOException {
    if (!Files.exists(directory.resolve(INDEX))) {
      throw new IOException("it has no " + INDEX + ", which states the version");
    }
    List<String> lines =
        new String(content(directory.resolve(INDEX)), StandardCharsets.UTF_8).lines().toList();
    if (lines.isEmpty() || !lines.getFirst().startsWith(VERSION_PREFIX)) {
      throw new IOException(INDEX + " does not start with its version");
    }
    ZoneDatabase database = new ZoneDatabase(lines.getFirst().substring(VERSION_PREFIX.length()));
    Map<String, String> targets = new HashMap<>();
    for (String line : lines) {
      String[] words = line.split(" ", -1);
      if (words[0].equals("Z") && words.length > 1) {
        addZone(directory, words[1], database);
      } else if (words[0].equals("L") && words.length > 2) {
        targets.put(words[2], words[1]);
      }
    }
    targets.keySet().forEach(alias -> addAlias(alias, targets, database));
    return database;
  }

  private static void addZone(Path directory, String name, ZoneDatabase database)
      throws IOException {
    if (!NAME.matcher(name).matches()) {
      throw new IOException(INDEX + " has the invalid zone name \"" + name + "\"");
    }
    Path file = directory.resolve(name);
    if (Files.exists(file)) {
      try {
        database.put(name, TzifParser.parse(content(file)));
      } catch (IOException e) {
        throw new IOException(name + " can't be used: " + e.getMessage(), e);
      }
    } else if (name.contains("/")) {
      // Only legacy zones such as EST5EDT may be absent. The built-in rules are used for them.
      throw new IOException("the file " + name + " is missing");
    }
  }

  private static void addAlias(String alias, Map<String, String> targets, ZoneDatabase database) {
    String name = alias;
    for (int depth = 0; depth < MAX_ALIAS_DEPTH; depth++) {
      name = targets.getOrDefault(name, name);
    }
    byte[] rules = database.encoded().get(name);
    if (rules != null) {
      database.putEncoded(alias, rules);
    }
  }

  private static byte[] content(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(MAX_FILE_BYTES + 1);
      if (bytes.length > MAX_FILE_BYTES) {
        throw new IOException(file.getFileName() + " is larger than 1 MB");
      }
      return bytes;
    }
  }
}
