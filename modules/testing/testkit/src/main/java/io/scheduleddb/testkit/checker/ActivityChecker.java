package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.checker.History.Kind;
import io.scheduleddb.testkit.receiver.Received;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// Checks that a [History] exercised the cluster. A history in which no job was acknowledged, read
/// or delivered would pass all other checks without proving anything.
public final class ActivityChecker {
  private ActivityChecker() {}

  public static List<Violation> check(History history) {
    List<Violation> violations = new ArrayList<>();
    require(history.creates(), create -> create.kind() == Kind.OK, "acknowledged", violations);
    require(history.reads(), read -> read.status() != null, "seen by a read", violations);
    require(history.deliveries(), Received::isOk, "delivered", violations);
    return List.copyOf(violations);
  }

  private static <T> void require(
      List<T> all, Predicate<T> counts, String done, List<Violation> violations) {
    if (all.stream().noneMatch(counts)) {
      String what = "no job was " + done + "; attempts: " + all.size();
      violations.add(new Violation(Violation.Kind.IDLE, "", what));
    }
  }
}
