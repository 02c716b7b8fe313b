package io.scheduleddb.scheduler.service;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.PartialPage;
import io.scheduleddb.api.ResultPage;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// The items are numbers, and serve as their own keys.
class PageBuilderTest {
  private final List<Integer> read = new ArrayList<>();

  /// Item 3 is deleted before it is read.
  private final PageBuilder<Integer, Integer> pages =
      PageBuilder.single(
          it -> it,
          it -> {
            read.add(it);
            return it == 3 ? null : it;
          });

  private static List<Integer> all(ResultPage<Integer, Integer> page) {
    List<Integer> all = new ArrayList<>();
    page.items().forEachRemaining(all::add);
    return all;
  }

  @Test
  void readsTheRemainingItemsLazily() {
    ResultPage<Integer, Integer> page =
        pages.page(new PartialPage<>(List.of(1, 2), List.of(3, 4, 5)), 4);
    assertFalse(page.read());
    assertEquals(4, page.next());
    assertEquals(List.of(), read);
    assertEquals(List.of(1, 2, 4), all(page));
    assertEquals(List.of(3, 4), read);
  }

  @Test
  void theCursorIsTheLastItemOfThePage() {
    assertEquals(2, pages.page(new PartialPage<>(List.of(1, 2), List.of(3)), 2).next());
    assertNull(pages.page(new PartialPage<>(List.of(1, 2), List.of(3)), 3).next());
    ResultPage<Integer, Integer> whole = pages.page(PartialPage.complete(List.of(1, 2, 4)), 2);
    assertTrue(whole.read());
    assertEquals(2, whole.next());
    assertEquals(List.of(1, 2), all(whole));
    assertNull(pages.page(PartialPage.complete(List.of(1, 2)), 2).next());
  }
}
