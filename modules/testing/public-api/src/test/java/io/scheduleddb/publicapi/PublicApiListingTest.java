package io.scheduleddb.publicapi;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class PublicApiListingTest {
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

  public interface WithException {
    Number value(int index) throws Exception;
  }

  public interface Strings {
    List<String> values();
  }

  public interface Numbers {
    List<Number> values();
  }

  public @interface ReleasedAnnotation {
    int limit() default 1;
  }

  public @interface WithOptionalElement {
    int limit() default 1;

    int added() default 0;
  }

  public @interface WithRequiredElement {
    int limit() default 1;

    int added();
  }

  public @interface WithOtherDefault {
    int limit() default 2;
  }

  @Test
  void optionalAdditionsAreCompatible() {
    assertTrue(isCompatible(Released.class, WithDefaultMethod.class));
    assertTrue(isCompatible(ReleasedAnnotation.class, WithOptionalElement.class));
  }

  @Test
  void requiredAdditionsAreIncompatible() {
    assertFalse(isCompatible(Released.class, WithAbstractMethod.class));
    assertFalse(isCompatible(ReleasedAnnotation.class, WithRequiredElement.class));
  }

  @Test
  void removalsAndChangesAreIncompatible() {
    assertFalse(isCompatible(WithDefaultMethod.class, Released.class));
    assertFalse(isCompatible(Released.class, WithNarrowerResult.class));
    assertFalse(isCompatible(Released.class, WithException.class));
    assertFalse(isCompatible(Strings.class, Numbers.class));
    assertFalse(isCompatible(ReleasedAnnotation.class, WithOtherDefault.class));
  }

  private static boolean isCompatible(Class<?> before, Class<?> after) {
    return facts(after).containsAll(facts(before));
  }

  private static List<String> facts(Class<?> type) {
    return PublicApiListing.of(type).stream()
        .map(fact -> fact.substring(fact.indexOf(' ')))
        .toList();
  }
}
