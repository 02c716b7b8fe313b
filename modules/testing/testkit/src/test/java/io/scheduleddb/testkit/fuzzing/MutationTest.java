package io.scheduleddb.testkit.fuzzing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Checks that the mutations still apply to the sources. Checking that the simulation detects them
/// takes minutes, and is left to `scripts/mutate`.
class MutationTest {
  private static final Path PROJECT = Path.of("../../..");

  static List<Mutation> all() {
    return Mutation.all(PROJECT);
  }

  @Test
  void mutationsExist() {
    assertTrue(all().size() >= 30, () -> "only " + all().size());
  }

  @Test
  void eachMutationHasARecordedSeed() throws IOException {
    assertEquals(
        all().stream().map(Mutation::name).sorted().toList(),
        List.copyOf(RecordedSeeds.read(PROJECT).keySet()),
        "run scripts/mutate --record NAME");
  }

  @ParameterizedTest
  @MethodSource("all")
  void eachMutationAppliesToItsSourceAndChangesIt(Mutation mutation) {
    assertNotEquals(mutation.piece(), mutation.replacement(), mutation.name());
    assertTrue(mutation.apply(PROJECT).contains(mutation.replacement()), mutation.name());
  }
}
