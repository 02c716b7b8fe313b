package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class ResourceNameTest {
  @Test
  void agreesWithThePattern() {
    for (int c = 0; c <= Character.MAX_VALUE; c++) {
      String text = "a" + (char) c;
      assertEquals(text.matches(ResourceName.PATTERN), ResourceName.isValid(text), text);
    }
    for (int length : new int[] {0, 1, 128, 129}) {
      String text = "a".repeat(length);
      assertEquals(text.matches(ResourceName.PATTERN), ResourceName.isValid(text), text);
    }
  }
}
