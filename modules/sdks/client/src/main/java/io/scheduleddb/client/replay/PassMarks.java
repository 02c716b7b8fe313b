package io.scheduleddb.client.replay;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The short texts in which a pass informs later ones. ID is a {@link StepId#markId}.
 *
 * <ul>
 *   <li>{@code j:open ID}: the wait belongs to {@code waitForAny}.
 *   <li>{@code j:history ORDER}: the steps up to this order precede a real wait.
 *   <li>{@code j:skipped ID N}: the step isn't history if its highest N is odd.
 * </ul>
 */
final class PassMarks {
  private static final int MAX_MARKS = 4000;
  private static final String OPEN = "j:open ";
  private static final Pattern HISTORY = Pattern.compile("j:history (\\d{1,9})");
  private static final Pattern SKIPPED = Pattern.compile("j:skipped (\\w+) (\\d{1,9})");

  /** The highest order that is history. */
  final long historyOrder;

  /** Includes the marks of other SDKs, which share the limit. */
  private final Set<String> all = new HashSet<>();

  private final Set<String> unsent = new LinkedHashSet<>();
  private final Map<String, Integer> skips = new HashMap<>();

  PassMarks(Map<String, ?> lease) {
    if (lease.get("marks") instanceof List<?> marks) {
      marks.forEach(each -> all.add(String.valueOf(each)));
    }
    historyOrder =
        matches(HISTORY).mapToLong(each -> Long.parseLong(each.group(1))).max().orElse(0);
    matches(SKIPPED)
        .forEach(each -> skips.merge(each.group(1), Integer.valueOf(each.group(2)), Math::max));
  }

  private Stream<Matcher> matches(Pattern pattern) {
    return all.stream().map(pattern::matcher).filter(Matcher::matches);
  }

  private void add(String mark) {
    if (all.add(mark) && all.size() <= MAX_MARKS) {
      unsent.add(mark);
    }
  }

  void open(StepId wait) {
    add(OPEN + wait.markId());
  }

  boolean isOpen(StepId wait) {
    return !all.isEmpty() && all.contains(OPEN + wait.markId());
  }

  void addHistory(long order) {
    if (order > historyOrder) {
      add("j:history " + order);
    }
  }

  boolean isSkipped(StepId step) {
    return !skips.isEmpty() && skips.getOrDefault(step.markId(), 0) % 2 == 1;
  }

  void setSkipped(StepId step, boolean isSkipped) {
    if (isSkipped(step) != isSkipped) {
      String id = step.markId();
      add("j:skipped " + id + " " + skips.merge(id, 1, Integer::sum));
    }
  }

  List<String> unsent() {
    return List.copyOf(unsent);
  }

  void acknowledge(List<String> marks) {
    marks.forEach(unsent::remove);
  }
}
