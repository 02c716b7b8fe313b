package io.scheduleddb.api.step;

import java.util.List;
import java.util.stream.Stream;

/// Keeps executions with steps from workers that would run those steps again.
///
/// Such an execution waits for a marked form of its handler's name, which only the polls of
/// resumable workers offer. Everything that routes work by handler therefore respects the
/// difference.
public final class ResumableHandlers {
  /// A storage format. No handler's name contains it.
  private static final String MARK = "+";

  private ResumableHandlers() {}

  public static String marked(String handler) {
    return handler + MARK;
  }

  public static boolean isMarked(String handler) {
    return handler.endsWith(MARK);
  }

  /// Returns the name that users know.
  public static String plain(String handler) {
    return handler.replace(MARK, "");
  }

  /// Returns what a resumable worker with these handlers offers.
  public static List<String> offered(List<String> handlers) {
    return handlers.stream().flatMap(handler -> Stream.of(handler, marked(handler))).toList();
  }
}
