package io.scheduleddb.server.credentials;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Reads the administrator's keys from a file, one per line. To rotate a key, add the new key and
/// then remove the old one.
public final class AdminKeys {
  /// The expected file format, for error messages.
  public static final String SHAPE =
      "a file with the administrator's key, 20 to 512 visible ASCII characters on a line";

  private static final Pattern KEY = Pattern.compile("[\\x21-\\x7e]{20,512}");

  private AdminKeys() {}

  /// Returns a supplier of the keys that are currently in the file.
  ///
  /// @throws IllegalArgumentException if the file has no key or an invalid key
  public static Supplier<List<String>> in(Path file) throws IOException {
    return ReloadedFile.of("ADMIN_KEY_FILE", () -> read(file));
  }

  private static List<String> read(Path file) throws IOException {
    List<String> keys =
        Files.readAllLines(file).stream()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    if (keys.isEmpty() || !keys.stream().allMatch(key -> KEY.matcher(key).matches())) {
      throw new IllegalArgumentException("missing or invalid key");
    }
    return keys;
  }
}
