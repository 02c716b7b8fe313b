package io.scheduleddb.cli.importer.source;

import io.scheduleddb.cli.importer.entry.SourceFields;
import java.nio.file.FileSystems;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The time limits in the `functions` of a `vercel.json`, which are keyed by patterns of source
/// files.
final class VercelFunctions {
  /// Where frameworks keep the source of a route, with `%s` for its path.
  private static final List<String> LAYOUTS =
      List.of("app%s/route", "pages%s", "pages%s/index", ".%s", ".%s/index");

  private static final List<String> EXTENSIONS =
      List.of(".ts", ".js", ".tsx", ".mjs", ".py", ".go", ".rb");

  /// Bounds the time that matching a pattern can take.
  private static final int MAX_WILDCARDS = 8;

  private record Limit(String pattern, Duration maxDuration) {}

  private final List<Limit> limits = new ArrayList<>();

  VercelFunctions(SourceFields functions) {
    for (String pattern : functions.names()) {
      SourceFields settings = functions.object(pattern);
      settings.ignore("memory", "runtime", "includeFiles", "excludeFiles", "regions");
      if (settings.peek("maxDuration").matches("\\d{1,6}")
          && pattern.chars().filter(c -> c == '*').count() <= MAX_WILDCARDS) {
        limits.add(new Limit(pattern, Duration.ofSeconds(settings.count("maxDuration", 0))));
      }
    }
  }

  /// Returns the longest limit among the patterns that may apply to a route.
  Optional<Duration> maxDuration(String route) {
    List<String> files = new ArrayList<>();
    for (String layout : LAYOUTS) {
      String file = layout.replace("%s", route.replaceFirst("/$", "")).replaceFirst("^\\./", "");
      EXTENSIONS.forEach(
          extension -> files.addAll(List.of(file + extension, "src/" + file + extension)));
    }
    return limits.stream()
        .filter(limit -> matchesAny(limit.pattern(), files))
        .map(Limit::maxDuration)
        .max(Duration::compareTo);
  }

  private static boolean matchesAny(String pattern, List<String> files) {
    try {
      // A route group of Next.js, such as (admin)/, is a directory that isn't part of the URL.
      String withoutGroups = pattern.replaceAll("(?<=/)\\([\\w.-]+\\)/", "");
      // In Vercel's patterns, **/ also matches zero directories. In Java's, it doesn't.
      String glob = withoutGroups.replaceFirst("^\\.?/", "").replace("**/", "{,**/}");
      PathMatcher matcher = FileSystems.getDefault().getPathMatcher("glob:" + glob);
      return files.stream().anyMatch(file -> matcher.matches(Path.of(file)));
    } catch (IllegalArgumentException e) {
      // The job then gets the default timeout, which is longer.
      return false;
    }
  }
}
