package io.scheduleddb.cli.connection;

import java.net.http.HttpHeaders;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// Reports the texts of the server's `Warning` headers, each once per command. Thread-safe.
final class ServerWarnings {
  /// A proxy may join several headers into one. Codes other than 299 come from caches.
  private static final Pattern WARNING = Pattern.compile("\\b299 \\S+ \"([^\"]*)\"");

  /// The number of warnings to remember. Further warnings are still reported, but may be reported
  /// more than once.
  private static final int MAX_REMEMBERED = 1_000;

  private final Consumer<String> sink;
  private final Set<String> reported = new HashSet<>();

  ServerWarnings(Consumer<String> sink) {
    this.sink = sink;
  }

  synchronized void report(HttpHeaders headers) {
    WARNING
        .matcher(String.join(", ", headers.allValues("Warning")))
        .results()
        .map(match -> match.group(1))
        .filter(text ->
            reported.size() < MAX_REMEMBERED ? reported.add(text) : !reported.contains(text))
        .forEach(sink);
  }
}
