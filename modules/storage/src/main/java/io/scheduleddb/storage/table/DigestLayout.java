package io.scheduleddb.storage.table;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.storage.sqlite.LongColumn;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;

/// What the [ContentHash] of one schema covers, as defined by the resource `digest-N.txt`. Every
/// new schema needs such a file. Released files never change, because backups contain their
/// digests.
public record DigestLayout(List<Table> tables) {
  /// The first schema after the migration from release 1.1. It and every later schema have a
  /// layout.
  private static final int REQUIRED_SINCE = 32;

  /// The schemas of releases 0.1, 1.0 and 1.1. No other earlier schema was released.
  private static final Set<Integer> EARLIER_RELEASES = Set.of(14, 20, 30);

  private static final int ALL_COLUMNS = Integer.MAX_VALUE;

  /// `long_text(column)` and `long_blob(column)` stand for the value of a [LongColumn].
  private static final Pattern LONG_VALUE = Pattern.compile("long_(text|blob)\\((\\w+)\\)");

  public DigestLayout {
    tables = List.copyOf(tables);
  }

  /// One line of the file.
  ///
  /// @param baseColumns how many leading columns the base hash covers at most
  /// @param query selects the rows in key order
  /// @param isOptional whether the table leaves the digest unchanged while it is empty
  public record Table(String name, int baseColumns, String query, boolean isOptional) {
    private static Table parse(String line) {
      String[] fields = line.split(" +", 3);
      Invariant.check(fields.length == 3, "an incomplete line in a digest layout", line);
      int base = fields[1].equals("all") ? ALL_COLUMNS : Integer.parseInt(fields[1]);
      String query =
          LONG_VALUE
              .matcher(fields[2])
              .replaceAll(call ->
                  call.group(1).equals("text")
                      ? LongColumn.text(call.group(2))
                      : LongColumn.blob(call.group(2)));
      return new Table(fields[0].replace("+", ""), base, query, line.startsWith("+"));
    }
  }

  /// Returns whether a schema has a layout, which is false only for old development versions.
  public static boolean isDefined(int schema) {
    return schema >= REQUIRED_SINCE || EARLIER_RELEASES.contains(schema);
  }

  /// Reads the layout of a schema, and fails if its file is missing.
  public static DigestLayout of(int schema) {
    String name = String.format(Locale.ROOT, "/META-INF/scheduled-db/digest-%03d.txt", schema);
    try (InputStream file = DigestLayout.class.getResourceAsStream(name)) {
      byte[] bytes = Objects.requireNonNull(file, name + " is missing").readAllBytes();
      return new DigestLayout(
          new String(bytes, StandardCharsets.UTF_8)
              .lines()
              .filter(line -> !line.isBlank() && !line.startsWith("#"))
              .map(Table::parse)
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  boolean hasAdditions() {
    return tables.stream().anyMatch(table -> table.baseColumns != ALL_COLUMNS);
  }
}
