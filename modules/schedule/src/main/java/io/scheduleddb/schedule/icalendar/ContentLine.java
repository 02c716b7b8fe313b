package io.scheduleddb.schedule.icalendar;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A content line of an iCalendar file (RFC 5545 §3.1).
///
/// @param number the 1-based number of its first physical line
/// @param name the property name, in uppercase
/// @param parameters the unquoted values, by uppercase name
/// @param value the raw value, without surrounding whitespace
record ContentLine(int number, String name, Map<String, String> parameters, String value) {
  /// The properties that determine what a file excludes. Syntax errors in other properties are
  /// tolerated.
  private static final Set<String> SIGNIFICANT =
      Set.of(
          "BEGIN",
          "END",
          "DTSTART",
          "DTEND",
          "DURATION",
          "RRULE",
          "RDATE",
          "EXDATE",
          "EXRULE",
          "RECURRENCE-ID",
          "SEQUENCE",
          "STATUS",
          "UID",
          "METHOD",
          "TZID",
          "TZOFFSETFROM",
          "TZOFFSETTO",
          "X-WR-TIMEZONE",
          "TIMEZONE-ID");

  /// Matches the remainder of an unquoted `TZID` that contains a colon, as in `(UTC+01:00) Berlin`.
  private static final Pattern TZID_REMAINDER = Pattern.compile("(?!\\d{4})(.*):(\\d{8}\\D?.*)");

  /// The maximum length of a value that is quoted in an error message.
  private static final int MAX_QUOTED_LENGTH = 100;

  /// Parses the lines of a file.
  static List<ContentLine> all(List<UnfoldedLines.Line> file) {
    List<ContentLine> lines = new ArrayList<>(file.size());
    for (UnfoldedLines.Line text : file) {
      ContentLine line = read(text.number(), text.text());
      if (line != null) {
        lines.add(line);
      } else if (lines.isEmpty()
          || isSignificant(text.text())
          || isSignificant(lines.getLast().name)) {
        throw refused(text.number(), "is not a content line such as DTSTART:20261225T080000Z");
      }
      // Otherwise, ignore the line. It continues a text value that was wrapped without the leading
      // space that folding requires.
    }
    return lines;
  }

  private static boolean isSignificant(String line) {
    String name = line.strip().split("[^A-Za-z0-9-]", 2)[0];
    return SIGNIFICANT.contains(name.toUpperCase(Locale.ROOT));
  }

  private static @Nullable ContentLine read(int number, String line) {
    List<String> parts = new ArrayList<>();
    int begin = 0;
    boolean quoted = false;
    for (int i = 0; i < line.length(); i++) {
      char c = line.charAt(i);
      quoted ^= c == '"';
      if (!quoted && (c == ';' || c == ':')) {
        parts.add(line.substring(begin, i));
        begin = i + 1;
      }
      if (!quoted && c == ':') {
        return of(number, parts, line.substring(begin).strip());
      }
    }
    return null;
  }

  private static ContentLine of(int number, List<String> parts, String value) {
    String name = parts.getFirst().strip().toUpperCase(Locale.ROOT);
    Map<String, String> parameters = new TreeMap<>();
    for (String part : parts.subList(1, parts.size())) {
      int equals = part.indexOf('=');
      if (equals >= 0) {
        parameters.put(
            part.substring(0, equals).strip().toUpperCase(Locale.ROOT),
            part.substring(equals + 1).replace("\"", "").strip());
      } else if (SIGNIFICANT.contains(name) && !part.isBlank()) {
        throw refused(number, "\"" + part + "\" is not a parameter such as TZID=Europe/Berlin");
      }
    }
    Matcher cut = TZID_REMAINDER.matcher(value);
    if (parameters.containsKey("TZID") && cut.matches()) {
      parameters.merge("TZID", cut.group(1), (begin, end) -> begin + ":" + end);
      return new ContentLine(number, name, parameters, cut.group(2));
    }
    return new ContentLine(number, name, parameters, value);
  }

  boolean is(String name, String value) {
    return this.name.equals(name) && this.value.equalsIgnoreCase(value);
  }

  /// Returns the value with its escape sequences decoded.
  String text() {
    StringBuilder text = new StringBuilder(value.length());
    for (int i = 0; i < value.length(); i++) {
      char c = value.charAt(i);
      if (c == '\\' && i + 1 < value.length()) {
        char escaped = value.charAt(++i);
        text.append(escaped == 'n' || escaped == 'N' ? '\n' : escaped);
      } else {
        text.append(c);
      }
    }
    return text.toString();
  }

  /// Returns an exception that rejects the file because of this line.
  ProblemException refused(String why) {
    String shown =
        value.length() > MAX_QUOTED_LENGTH ? value.substring(0, MAX_QUOTED_LENGTH) + "…" : value;
    return refused(number, name + " \"" + shown + "\" " + why);
  }

  static ProblemException refused(int number, String why) {
    return new ProblemException(Problem.field("", "line " + number + ": " + why));
  }
}
