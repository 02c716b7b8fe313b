package io.scheduleddb.cli.importer.shell;

import io.scheduleddb.cli.importer.entry.CallUrl;
import io.scheduleddb.cli.terminal.CliException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The command-line syntax that `curl` and `wget` share. If a subclass doesn't handle an option,
/// the command isn't converted, so no option is dropped silently.
abstract class ClientParser {
  private static final Set<String> NO_FILE = Set.of("-", "/dev/null", "/dev/stdout", "/dev/stderr");

  final Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
  final List<String> urls = new ArrayList<>();
  final List<String> notes = new ArrayList<>();
  boolean insecure;

  private final String program;
  private final Map<String, String> longNames = new HashMap<>();

  /// @param letters the short options, as `letter=long-name` separated by spaces
  ClientParser(String program, String letters) {
    this.program = program;
    for (String pair : letters.split(" ", -1)) {
      longNames.put(pair.substring(0, 1), pair.substring(2));
    }
  }

  /// Applies an option, and returns whether a job can do the same.
  ///
  /// @param name the long name, without dashes
  /// @param value consumes and returns the option's argument
  abstract boolean option(String name, Supplier<String> value);

  abstract HttpCommand build();

  final HttpCommand parse(List<String> arguments) {
    Deque<String> words = new ArrayDeque<>(arguments);
    while (!words.isEmpty()) {
      String word = words.removeFirst();
      if (word.equals("--")) {
        urls.addAll(words);
        words.clear();
      } else if (word.startsWith("--")) {
        String[] parts = word.substring(2).split("=", 2);
        Deque<String> values = parts.length == 2 ? new ArrayDeque<>(List.of(parts[1])) : words;
        boolean applied = option(parts[0], () -> next(values, "--" + parts[0]));
        if (!applied || (parts.length == 2 && !values.isEmpty())) {
          throw unsupported("--" + parts[0]);
        }
      } else if (word.startsWith("-") && word.length() > 1) {
        parseShort(word, words);
      } else {
        urls.add(word);
      }
    }
    return build();
  }

  /// Parses short options, such as `-fsS`, `-m10`, `-m 10` and `-qO-`.
  private void parseShort(String word, Deque<String> words) {
    StringBuilder rest = new StringBuilder(word.substring(1));
    while (!rest.isEmpty()) {
      String letter = rest.substring(0, 1);
      rest.deleteCharAt(0);
      Supplier<String> value =
          () -> {
            String attached = rest.toString();
            rest.setLength(0);
            return attached.isEmpty() ? next(words, "-" + letter) : attached;
          };
      if (!option(longNames.getOrDefault(letter, ""), value)) {
        throw unsupported("-" + letter);
      }
    }
  }

  private String next(Deque<String> words, String option) {
    if (words.isEmpty()) {
      throw CliException.badData(program + " " + option + " has no value");
    }
    return words.removeFirst();
  }

  final CliException unsupported(String what) {
    return CliException.badData("a job has no equivalent of " + program + " " + what);
  }

  /// Returns the only URL, with `query` appended unless it is empty.
  final CallUrl url(String query) {
    if (urls.size() != 1) {
      throw unsupported("with " + urls.size() + " URLs");
    }
    String text = urls.getFirst().replaceFirst("#.*", "");
    text += query.isEmpty() ? "" : (text.contains("?") ? "&" : "?") + query;
    CallUrl url = CallUrl.parse(text.matches("(?s)\\w+://.*") ? text : "http://" + text);
    if (insecure && url.scheme().equals("https")) {
      throw unsupported("without certificate verification");
    }
    return url;
  }

  /// Adds a header in the form `Name: value`. Returns false if it has no value or is repeated.
  final boolean addHeader(String line) {
    String[] parts = line.split(":", 2);
    if (parts.length < 2 || parts[1].isBlank()) {
      return parts[0].equalsIgnoreCase("Expect");
    }
    return headers.put(parts[0].strip(), parts[1].strip()) == null;
  }

  static boolean isNoFile(String output) {
    return NO_FILE.contains(output);
  }

  final Duration seconds(String text) {
    if (!text.matches("\\d{1,8}(\\.\\d{1,6})?")) {
      throw unsupported("with the duration \"" + text + "\"");
    }
    return Duration.ofMillis(new BigDecimal(text).movePointRight(3).longValue());
  }

  final int count(String text) {
    if (!text.matches("\\d{1,8}")) {
      throw unsupported("with the count \"" + text + "\"");
    }
    return Integer.parseInt(text);
  }
}
