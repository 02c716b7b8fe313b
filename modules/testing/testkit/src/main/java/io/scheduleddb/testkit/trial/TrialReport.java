package io.scheduleddb.testkit.trial;

import io.scheduleddb.testkit.checker.AvailabilityGaps;
import io.scheduleddb.testkit.checker.Fault;
import io.scheduleddb.testkit.checker.History;
import io.scheduleddb.testkit.checker.History.Create;
import io.scheduleddb.testkit.checker.Violation;
import io.scheduleddb.testkit.receiver.Received;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The result of a [Trial].
///
/// @param failures the errors that clients received
public record TrialReport(History history, List<Violation> violations, ClientFailures failures) {

  public TrialReport {
    violations = List.copyOf(violations);
  }

  /// Returns the intervals after each fault of the leader during which no request was acknowledged.
  public AvailabilityGaps gaps() {
    return AvailabilityGaps.of(history);
  }

  /// Returns the maximum lateness of any call. Lateness is measured from the call's due time, or
  /// from the response to the request that created the job if that came later.
  public Duration latest() {
    Map<String, Create> creates = new HashMap<>();
    history.creates().forEach(create -> creates.put(create.job(), create));
    Duration latest = Duration.ZERO;
    for (Received call : history.deliveries()) {
      Create create = creates.get(call.job());
      if (create != null && lateness(call, create).compareTo(latest) > 0) {
        latest = lateness(call, create);
      }
    }
    return latest;
  }

  private static Duration lateness(Received call, Create create) {
    boolean known = create.responded().isBefore(call.due());
    return Duration.between(known ? call.due() : create.responded(), call.at());
  }

  /// Formats the counts, followed by one line per fault, client error and violation.
  public String text() {
    long executions = history.deliveries().stream().map(Received::webhookId).distinct().count();
    StringBuilder text = new StringBuilder();
    for (History.Kind kind : History.Kind.values()) {
      long count = history.creates().stream().filter(c -> c.kind() == kind).count();
      text.append(count).append(" creates ").append(kind).append(", ");
    }
    text.append(history.cancels().size()).append(" cancels, ");
    text.append(history.reads().size()).append(" reads, ");
    text.append(history.deliveries().size()).append(" deliveries of ").append(executions);
    text.append(" occurrences, the latest ").append(latest()).append(" late, ");
    text.append(history.faults().size()).append(" faults, ");
    text.append(violations.size()).append(" violations\n");
    AvailabilityGaps gaps = gaps();
    text.append("nothing acknowledged for: median ").append(gaps.median());
    text.append(", max ").append(gaps.max()).append(", all ").append(gaps.gaps());
    text.append("; longest wait for an answer ").append(failures.longest()).append('\n');
    text.append("slowest response: ").append(failures.slowest()).append('\n');
    Stream.concat(history.faults().stream().map(Fault::toString), failures.lines().stream())
        .forEach(line -> text.append(line).append('\n'));
    violations.forEach(violation -> text.append(violation).append('\n'));
    return text.toString();
  }
}
