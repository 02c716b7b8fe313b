package io.scheduleddb.cli.connection;

import java.net.http.HttpHeaders;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reports the texts of the server's `Warning` headers, each once per command. Thread-safe.
final class ServerWarnings {
  /// A proxy may join several headers into one. Codes other than 299 come from caches.
  private static final Pattern WARNING = Pattern.compile("\\b299 \\S+ \"([^\"]*)\"");

  /// Bounds the output of a command that sends thousands of requests.
  private static final int MAX_REPORTED = 100;

  /// Beyond this many texts, a repeated one is counted again.
  private static final int MAX_REMEMBERED = 10_000;

  private static final String OMITTED = "further warnings were omitted: ";
  private static final Pattern OMISSION = Pattern.compile(OMITTED + "(\\d{1,9})");

  private final Consumer<String> sink;
  private final Set<String> seen = new HashSet<>();
  private final Set<String> ignoredPrefixes = new HashSet<>();
  private long omitted;

  ServerWarnings(Consumer<String> sink) {
    this.sink = sink;
  }

  synchronized void ignore(String prefix) {
    ignoredPrefixes.add(prefix);
  }

  synchronized void report(HttpHeaders headers) {
    WARNING
        .matcher(String.join(", ", headers.allValues("Warning")))
        .results()
        .map(match -> match.group(1))
        .filter(text -> ignoredPrefixes.stream().noneMatch(text::startsWith))
        .forEach(this::report);
  }

  synchronized void report(String text) {
    Matcher omission = OMISSION.matcher(text);
    if (omission.matches()) {
      omitted += Integer.parseInt(omission.group(1));
    } else if (seen.size() < MAX_REMEMBERED ? seen.add(text) : !seen.contains(text)) {
      if (seen.size() <= MAX_REPORTED) {
        sink.accept(text);
      } else {
        omitted++;
      }
    }
  }

  /// Reports how many warnings the server and this class have omitted.
  synchronized void finish() {
    if (omitted > 0) {
      sink.accept(OMITTED + omitted);
      omitted = 0;
    }
  }
}
