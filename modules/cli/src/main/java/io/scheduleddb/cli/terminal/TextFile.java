package io.scheduleddb.cli.terminal;

import io.scheduleddb.api.ByteOrderMark;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;

/// Reads files that are named on the command line. `-` means standard input.
public final class TextFile {
  private static final int MAX_BYTES = 1 << 30;

  private TextFile() {}

  /// Reads a file in UTF-8, or in UTF-16 with a byte order mark.
  ///
  /// @throws CliException if the file cannot be read
  public static String read(String file, Terminal terminal) {
    byte[] bytes = bytes(file, terminal);
    Charset charset =
        Objects.requireNonNullElse(ByteOrderMark.charset(bytes), StandardCharsets.UTF_8);
    ByteBuffer input = ByteBuffer.wrap(bytes);
    try {
      return ByteOrderMark.strip(charset.newDecoder().decode(input).toString());
    } catch (CharacterCodingException e) {
      long line = (new String(bytes, 0, input.position(), charset) + ".").lines().count();
      throw CliException.badData(
          "%s is not valid %s on line %d; save it as UTF-8".formatted(file, charset, line));
    }
  }

  /// Reads a file without decoding it.
  ///
  /// @throws CliException if the file cannot be read
  public static byte[] bytes(String file, Terminal terminal) {
    try {
      if (file.equals("-")) {
        return bytes(terminal.in(), "standard input");
      }
      try (InputStream in = Files.newInputStream(Path.of(file))) {
        return bytes(in, file);
      }
    } catch (NoSuchFileException e) {
      throw CliException.badData("file not found: " + file);
    } catch (AccessDeniedException e) {
      throw CliException.badData("cannot read " + file + ": permission denied");
    } catch (IOException | InvalidPathException e) {
      throw CliException.badData("cannot read " + file + ": " + e.getMessage());
    }
  }

  private static byte[] bytes(InputStream in, String name) throws IOException {
    byte[] bytes = in.readNBytes(MAX_BYTES + 1);
    if (bytes.length > MAX_BYTES) {
      throw CliException.badData(name + " is larger than 1 GiB; split it into several files");
    }
    return bytes;
  }
}
