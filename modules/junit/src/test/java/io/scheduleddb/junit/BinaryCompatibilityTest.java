package io.scheduleddb.junit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that programs compiled against release 1.0 of both libraries still link. */
class BinaryCompatibilityTest {
  public interface Released {
    Number value(int index);
  }

  public interface WithDefaultMethod {
    Number value(int index);

    default void added() {}
  }

  public interface WithAbstractMethod {
    Number value(int index);

    void added();
  }

  public interface WithNarrowerResult {
    Long value(int index);
  }

  @Test
  void theLibrariesStillHaveTheApiOfRelease1() throws Exception {
    List<String> missing =
        new ArrayList<>(Files.readAllLines(Path.of("src/test/resources/api-1.0.txt")));
    assertTrue(missing.size() > 400, "recorded facts: " + missing.size());
    missing.removeAll(PublicApiListing.ofLibraries());
    assertEquals(List.of(), missing);
  }

  @Test
  void theListingDistinguishesCompatibleFromIncompatibleChanges() {
    assertTrue(facts(WithDefaultMethod.class).containsAll(facts(Released.class)));
    assertFalse(facts(WithAbstractMethod.class).containsAll(facts(Released.class)));
    assertFalse(facts(WithNarrowerResult.class).containsAll(facts(Released.class)));
  }

  private static List<String> facts(Class<?> type) {
    return PublicApiListing.of(type).stream()
        .map(fact -> fact.substring(fact.indexOf(' ')))
        .toList();
  }
}
