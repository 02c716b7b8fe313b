package io.scheduleddb.cli.terminal;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;

/// Reads files that are named on the command line. `-` means standard input.
public final class TextFile {
  private static final byte[] UTF_16_BIG = {(byte) 0xFE, (byte) 0xFF};
  private static final byte[] UTF_16_LITTLE = {(byte) 0xFF, (byte) 0xFE};

  private TextFile() {}

  /// Reads a file in UTF-8, or in UTF-16 with a byte order mark.
  ///
  /// @throws CliException if the file cannot be read
  public static String read(String file, Terminal terminal) {
    try {
      byte[] bytes =
          file.equals("-") ? terminal.in().readAllBytes() : Files.readAllBytes(Path.of(file));
      String text =
          starts(bytes, UTF_16_BIG) || starts(bytes, UTF_16_LITTLE)
              ? new String(bytes, StandardCharsets.UTF_16)
              : StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
      return text.startsWith("\uFEFF") ? text.substring(1) : text;
    } catch (NoSuchFileException e) {
      throw CliException.badData("file not found: " + file);
    } catch (CharacterCodingException e) {
      throw CliException.badData(file + " is not valid UTF-8");
    } catch (IOException e) {
      throw CliException.badData("cannot read " + file + ": " + e.getMessage());
    }
  }

  private static boolean starts(byte[] bytes, byte[] mark) {
    return bytes.length >= 2 && bytes[0] == mark[0] && bytes[1] == mark[1];
  }
}
