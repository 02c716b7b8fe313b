package io.scheduleddb.api.delivery;

import io.scheduleddb.api.job.ErrorType;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Selects executions by their error.
///
/// @param types the last attempt must have one of these error types; empty for any
/// @param text text that the last attempt's error message or the execution's reason must contain,
///   ignoring case; null for any
public record ErrorFilter(Set<ErrorType> types, @Nullable String text) {
  /// Matches every execution.
  public static final ErrorFilter ANY = new ErrorFilter(Set.of(), null);

  public ErrorFilter {
    types = Set.copyOf(types);
    text = text == null ? null : text.toLowerCase(Locale.ROOT);
  }

  /// Returns whether an execution matches, given the error of its last attempt and its reason.
  public boolean matches(
      @Nullable ErrorType type, @Nullable String message, @Nullable String reason) {
    return (types.isEmpty() || (type != null && types.contains(type)))
        && (text == null || contains(message, text) || contains(reason, text));
  }

  private static boolean contains(@Nullable String value, String text) {
    return value != null && value.toLowerCase(Locale.ROOT).contains(text);
  }
}
