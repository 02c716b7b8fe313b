package io.scheduleddb.cluster.formation;

import java.util.UUID;

/// A node's next step according to the [FoundingRules].
public sealed interface FormationStep {
  /// Scan again. `reason` explains to the user what is missing.
  record Wait(String reason) implements FormationStep {}

  /// Endorse the founder `id`.
  record Endorse(String id) implements FormationStep {}

  /// Found a cluster for `nodes` nodes.
  record Found(int nodes) implements FormationStep {}

  /// Join the cluster that the node at `address` reported.
  record Join(UUID cluster, String address) implements FormationStep {}
}
