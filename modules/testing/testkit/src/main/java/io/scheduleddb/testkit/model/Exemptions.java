package io.scheduleddb.testkit.model;

import io.scheduleddb.testkit.simulation.Exemption;
import io.scheduleddb.testkit.simulation.ExemptionCounts;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The exemptions of one job's executions.
///
/// Only an applied command grants an exemption, and only to the executions that it finds open. The
/// exemption covers their calls and their outcome. It passes neither to a later execution nor to a
/// redelivery, and [#revoke] ends it earlier.
///
/// The store can be read only between batches of commands. So a grant applies to the executions
/// that were open before its batch, and [#observe] extends it to those that the batch has added.
public final class Exemptions {
  private final Map<Instant, Set<Exemption>> current = new HashMap<>();

  /// Every observed execution, with all the exemptions that it has ever had.
  private final Map<Instant, Set<Exemption>> granted = new HashMap<>();

  private final List<Grant> batch = new ArrayList<>();
  private Set<Instant> open = Set.of();

  private record Grant(Exemption exemption, Predicate<Instant> selection) {}

  /// Exempts the open executions whose due times match `selection`.
  void grant(Exemption exemption, Predicate<Instant> selection) {
    Grant grant = new Grant(exemption, selection);
    batch.add(grant);
    open.forEach(due -> apply(grant, due));
  }

  /// Ends an exemption for the executions that are still open.
  void revoke(Exemption exemption) {
    for (Instant due : open) {
      of(current, due).remove(exemption);
    }
  }

  /// Returns whether the execution at `due` has any of the exemptions.
  public boolean covers(Instant due, Exemption... exemptions) {
    return !Collections.disjoint(current.getOrDefault(due, Set.of()), List.of(exemptions));
  }

  /// Records the job's executions after a batch of commands.
  ///
  /// @param finished the executions that the batch may have finished
  void observe(Set<Instant> nowOpen, List<Instant> finished) {
    nowOpen.stream().filter(due -> !open.contains(due)).forEach(current::remove);
    Stream.concat(nowOpen.stream(), finished.stream())
        .forEach(due -> {
          granted.putIfAbsent(due, EnumSet.noneOf(Exemption.class));
          batch.forEach(grant -> apply(grant, due));
        });
    batch.clear();
    open = nowOpen;
  }

  /// Counts the executions that match `selection`. Those due after `until` count only if exempt.
  ExemptionCounts count(Instant until, Predicate<Instant> selection) {
    return ExemptionCounts.of(
        granted.entrySet().stream()
            .filter(each -> !each.getValue().isEmpty() || !each.getKey().isAfter(until))
            .filter(each -> selection.test(each.getKey()))
            .map(Map.Entry::getValue)
            .toList());
  }

  private void apply(Grant grant, Instant due) {
    if (grant.selection.test(due)) {
      of(current, due).add(grant.exemption);
      of(granted, due).add(grant.exemption);
    }
  }

  private static Set<Exemption> of(Map<Instant, Set<Exemption>> exemptions, Instant due) {
    return exemptions.computeIfAbsent(due, _ -> EnumSet.noneOf(Exemption.class));
  }
}
