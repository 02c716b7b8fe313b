package io.scheduleddb.testkit.checker;

import io.scheduleddb.testkit.checker.History.Create;
import io.scheduleddb.testkit.checker.History.FinalJob;
import io.scheduleddb.testkit.checker.History.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Checks that every replica has all acknowledged jobs and agrees with the others. The nodes must
/// be idle and must have applied the same log.
public final class ReplicaChecker {
  private static final String NOTHING = "nothing";

  private ReplicaChecker() {}

  /// Returns the jobs that a node lacks or on which nodes disagree.
  ///
  /// @param replicas the jobs of each node, by node name
  public static List<Violation> check(
      List<Create> creates, Map<String, Map<String, FinalJob>> replicas) {
    List<Violation> violations = new ArrayList<>();
    for (Create create : creates) {
      String job = create.job();
      Map<String, String> responses = new TreeMap<>();
      replicas.forEach((node, jobs) -> responses.put(node, responses(jobs.get(job))));
      if (create.kind() == Kind.OK) {
        responses.forEach((node, what) -> {
          if (what.equals(NOTHING)) {
            violations.add(
                new Violation(
                    Violation.Kind.LOST, job, "was acknowledged but is missing on " + node));
          }
        });
      }
      if (responses.values().stream().distinct().count() > 1) {
        violations.add(new Violation(Violation.Kind.UNEQUAL, job, responses.toString()));
      }
    }
    return List.copyOf(violations);
  }

  private static String responses(@Nullable FinalJob job) {
    return job == null ? NOTHING : job.rawResponses();
  }
}
