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

  /// Bounds the output of a command that sends thousands of requests.
  private static final int MAX_REPORTED = 100;

  private final Consumer<String> sink;
  private final Set<String> reported = new HashSet<>();
  private final Set<String> ignoredPrefixes = new HashSet<>();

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
    if (reported.size() <= MAX_REPORTED && reported.add(text)) {
      sink.accept(reported.size() > MAX_REPORTED ? "further warnings are omitted" : text);
    }
  }
}
