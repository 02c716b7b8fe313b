package io.scheduleddb.testkit.monitoring;

import java.util.LinkedHashSet;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/// A PromQL expression, parsed just enough to find the series that it selects.
public record PromqlExpression(String text) {
  /// Matches grouping labels, matching labels and time ranges.
  private static final Pattern LABEL_LISTS_AND_RANGES =
      Pattern.compile(
          "\\b(by|without|on|ignoring|group_left|group_right)\\s*\\([^)]*\\)|\\[[^\\]]*\\]");

  /// Matches a metric name together with its label matchers. Doesn't match function names.
  private static final Pattern SELECTOR =
      Pattern.compile("(?<![\\w:.\"])([a-zA-Z_:][\\w:]*+)(?!\\s*\\()\\s*(\\{[^}]*\\})?");

  private static final Set<String> OPERATORS = Set.of("and", "or", "unless", "bool", "offset");

  /// Returns the selectors, such as `up{job="prometheus"}`. Tests check that each matches a series,
  /// because a misspelled selector silently matches nothing.
  public Set<String> selectors() {
    Set<String> selectors = new LinkedHashSet<>();
    SELECTOR
        .matcher(LABEL_LISTS_AND_RANGES.matcher(text).replaceAll(" "))
        .results()
        .filter(match -> !OPERATORS.contains(match.group(1)))
        .map(MatchResult::group)
        .map(String::strip)
        .forEach(selectors::add);
    return selectors;
  }

  /// Returns the names of the selected metrics.
  public Set<String> names() {
    Set<String> names = new LinkedHashSet<>();
    selectors().forEach(selector -> names.add(selector.replaceAll("\\{.*", "")));
    return names;
  }
}
