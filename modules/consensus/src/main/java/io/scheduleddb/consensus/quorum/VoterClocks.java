package io.scheduleddb.consensus.quorum;

import io.scheduleddb.consensus.config.ClusterClock;
import io.scheduleddb.consensus.leadership.ClockGate;
import io.scheduleddb.consensus.quorum.MemberResponses.Response;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;

/// Compares the leader's clock with those of the voters and updates the [ClockGate]. Thread-safe.
public final class VoterClocks {
  private final ClusterClock clock;
  private final ClockGate gate;
  private final MemberResponses polled;

  public VoterClocks(ClusterClock clock, ClockGate gate, MemberResponses polled) {
    this.clock = clock;
    this.gate = gate;
    this.polled = polled;
  }

  /// @param voters the number of voters, including this node
  void compare(long term, Collection<Response> responses, int voters) {
    gate.compared(
        term, clock.compare(responses.stream().map(each -> each.ahead(clock)).toList(), voters));
  }

  /// Returns whether this node, as the leader of `term`, may use its clock.
  boolean isTrusted(long term) {
    return gate.isOpen(term);
  }

  /// Discards the comparisons of an earlier term.
  void forget() {
    clock.forget();
  }

  /// Returns the voter, other than this node, whose clock is closest to the median of the known
  /// clocks, or null if no such voter has reported its time. That voter takes over if this node's
  /// clock is skewed.
  ///
  /// @param mayLead selects the voters that can be returned; every voter counts toward the median
  public @Nullable String closestToMedian(Predicate<RaftPeerId> mayLead) {
    Map<RaftPeerId, Duration> ahead = new LinkedHashMap<>();
    polled.of(polled.voters()).forEach((peer, one) -> ahead.put(peer, one.ahead(clock)));
    List<Duration> sorted = new ArrayList<>(ahead.values());
    sorted.add(Duration.ZERO);
    sorted.sort(null);
    Duration median = sorted.get(sorted.size() / 2);
    return ahead.entrySet().stream()
        .filter(each -> mayLead.test(each.getKey()))
        .min(Comparator.comparing(each -> each.getValue().minus(median).abs()))
        .map(each -> each.getKey().toString())
        .orElse(null);
  }
}
