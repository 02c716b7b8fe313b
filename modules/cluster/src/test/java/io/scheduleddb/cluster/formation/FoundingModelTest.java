package io.scheduleddb.cluster.formation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks every state that up to four nodes can reach. Five nodes (`-Dmodel.nodes=5`) take four
/// minutes.
@Tag("extended")
class FoundingModelTest {
  private static List<String> ids(int nodes) {
    return IntStream.rangeClosed(1, nodes).mapToObj(n -> "n" + n).toList();
  }

  /// Returns each number of nodes with each possible majority.
  static Stream<Arguments> sizes() {
    return IntStream.rangeClosed(1, Integer.getInteger("model.nodes", 4))
        .boxed()
        .flatMap(n -> IntStream.rangeClosed(n / 2 + 1, n).mapToObj(e -> Arguments.of(n, e)));
  }

  @ParameterizedTest(name = "{0} nodes, {1} expected")
  @MethodSource("sizes")
  void everyStateHasAtMostOneClusterAndCanConverge(int nodes, int expect) {
    FoundingModel model = new FoundingModel(ids(nodes), expect, FoundingRules::new);
    for (FoundingModel.State state : model.explore()) {
      FoundingModel.State settled = model.settle(state);
      assertEquals(1, settled.founded().size(), () -> state + " settles as " + settled);
      assertTrue(
          settled.histories().stream().allMatch(h -> h.getLast().cluster() != null),
          () -> state + " settles as " + settled);
    }
  }

  /// Checks the model's size, because a model that cannot make progress proves nothing.
  @Test
  void theModelHasManyStates() {
    assertEquals(104, new FoundingModel(ids(3), 2, FoundingRules::new).explore().size());
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "ENDORSES_WHO_DOES_NOT_STAND")
  void aBrokenRuleMakesTwoClusters(BrokenRules broken) {
    FoundingModel model = new FoundingModel(ids(3), 2, broken::founding);
    AssertionError error = assertThrows(AssertionError.class, model::explore);
    assertTrue(error.getMessage().startsWith("two clusters"), error.getMessage());
  }

  /// Shows why only a standing node may be endorsed. n3 endorses n2, the first node that it sees.
  /// n1 learns of that and endorses n2 too, while n2, unaware of both, endorses n1. Each has
  /// withdrawn in favor of a withdrawn node, and none can stand again.
  @Test
  void endorsingANodeThatIsNotACandidateCanCauseAStalemate() {
    BrokenRules broken = BrokenRules.ENDORSES_WHO_DOES_NOT_STAND;
    FoundingModel model = new FoundingModel(ids(3), 2, broken::founding);
    assertTrue(model.explore().stream().anyMatch(state -> model.settle(state).founded().isEmpty()));
  }
}
