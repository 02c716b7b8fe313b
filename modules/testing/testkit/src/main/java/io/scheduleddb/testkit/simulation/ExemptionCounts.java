package io.scheduleddb.testkit.simulation;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/// How many executions had an exemption, whether or not a checker needed it.
///
/// @param exempt the number of executions that had at least one
public record ExemptionCounts(long executions, long exempt, Map<Exemption, Long> byExemption) {
  public static final ExemptionCounts NONE = new ExemptionCounts(0, 0, Map.of());

  public ExemptionCounts {
    byExemption = Map.copyOf(byExemption);
  }

  /// Counts executions, given the exemptions of each.
  public static ExemptionCounts of(List<Set<Exemption>> executions) {
    return new ExemptionCounts(
        executions.size(),
        executions.stream().filter(each -> !each.isEmpty()).count(),
        executions.stream()
            .flatMap(Set::stream)
            .collect(Collectors.groupingBy(each -> each, Collectors.counting())));
  }

  public ExemptionCounts plus(ExemptionCounts other) {
    Map<Exemption, Long> sums = new HashMap<>(byExemption);
    other.byExemption.forEach((exemption, count) -> sums.merge(exemption, count, Long::sum));
    return new ExemptionCounts(executions + other.executions, exempt + other.exempt, sums);
  }

  /// Returns the percentage of executions with any exemption, or NaN if there are no executions.
  public double exemptPercent() {
    return percent(exempt);
  }

  /// Returns a table with a line for each exemption, and one for the total.
  public String report() {
    StringBuilder text = new StringBuilder("exemptions of " + executions + " executions:\n");
    for (Exemption exemption : Exemption.values()) {
      text.append(line(exemption.text(), byExemption.getOrDefault(exemption, 0L)));
    }
    return text.append(line("any", exempt)).toString();
  }

  private String line(String name, long count) {
    return String.format(Locale.ROOT, "  %-20s %5.2f%%\n", name, percent(count));
  }

  private double percent(long count) {
    return 100.0 * count / executions;
  }
}
