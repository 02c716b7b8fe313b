package io.scheduleddb.schedule.icalendar;

import io.scheduleddb.api.ByteOrderMark;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Decodes a file and unfolds its lines (RFC 5545 §3.1).
///
/// Folding counts octets and can split a character, so lines are joined before they are decoded.
/// The encoding comes from the byte-order mark, then from `Content-Type`, and defaults to UTF-8. A
/// line that is invalid in that encoding is read as Windows-1252. A wrong guess can affect only
/// names, not dates or times.
final class UnfoldedLines {
  private static final Charset FALLBACK = Charset.forName("windows-1252");

  /// @param number the 1-based number of its first physical line
  record Line(int number, String text) {}

  private UnfoldedLines() {}

  /// Returns the file's non-blank lines.
  ///
  /// @param declared the encoding from `Content-Type`, if any
  static List<Line> lines(byte[] file, @Nullable Charset declared) {
    Charset wide = wide(file);
    if (wide != null) {
      return unfolded(new String(file, wide), text -> text);
    }
    boolean marked = ByteOrderMark.charset(file) != null;
    Charset charset = marked || declared == null ? StandardCharsets.UTF_8 : declared;
    int begin = marked ? ByteOrderMark.UTF_8_BYTES : 0;
    return unfolded(
        new String(file, begin, file.length - begin, StandardCharsets.ISO_8859_1),
        octets -> decoded(octets.getBytes(StandardCharsets.ISO_8859_1), charset));
  }

  /// Detects UTF-16 by its byte-order mark or a zero byte in the first character. Returns null for
  /// other encodings.
  private static @Nullable Charset wide(byte[] file) {
    if (StandardCharsets.UTF_16.equals(ByteOrderMark.charset(file))) {
      return StandardCharsets.UTF_16;
    }
    if (file.length < 2 || (file[0] == 0) == (file[1] == 0)) {
      return null;
    }
    return file[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
  }

  private static String decoded(byte[] line, Charset charset) {
    try {
      return charset.newDecoder().decode(ByteBuffer.wrap(line)).toString();
    } catch (CharacterCodingException e) {
      return new String(line, FALLBACK);
    }
  }

  private static List<Line> unfolded(String file, UnaryOperator<String> decoded) {
    List<Line> lines = new ArrayList<>();
    StringBuilder line = new StringBuilder();
    int begin = 1;
    int number = 0;
    for (String text : file.split("\r\n|\n|\r", -1)) {
      number++;
      if (text.startsWith(" ") || text.startsWith("\t")) {
        line.append(text, 1, text.length());
      } else if (!text.isEmpty()) {
        add(begin, decoded.apply(line.toString()), lines);
        line.setLength(0);
        line.append(text);
        begin = number;
      }
    }
    add(begin, decoded.apply(line.toString()), lines);
    return lines;
  }

  private static void add(int number, String line, List<Line> lines) {
    if (!line.isBlank()) {
      lines.add(new Line(number, line));
    }
  }
}
