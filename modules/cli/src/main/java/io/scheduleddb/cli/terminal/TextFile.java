package io.scheduleddb.cli.terminal;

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

/// Reads files that are named on the command line. `-` means standard input.
public final class TextFile {
  private static final int MAX_BYTES = 1 << 30;
  private static final byte[] UTF_16_BIG = {(byte) 0xFE, (byte) 0xFF};
  private static final byte[] UTF_16_LITTLE = {(byte) 0xFF, (byte) 0xFE};

  private TextFile() {}

  /// Reads a file in UTF-8, or in UTF-16 with a byte order mark.
  ///
  /// @throws CliException if the file cannot be read
  public static String read(String file, Terminal terminal) {
    byte[] bytes = bytes(file, terminal);
    Charset charset =
        starts(bytes, UTF_16_BIG) || starts(bytes, UTF_16_LITTLE)
            ? StandardCharsets.UTF_16
            : StandardCharsets.UTF_8;
    ByteBuffer input = ByteBuffer.wrap(bytes);
    try {
      String text = charset.newDecoder().decode(input).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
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

  private static boolean starts(byte[] bytes, byte[] mark) {
    return bytes.length >= 2 && bytes[0] == mark[0] && bytes[1] == mark[1];
  }
}
