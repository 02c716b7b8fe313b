package io.scheduleddb.api.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.api.Test;

class RetryOnTest {
  private static boolean retries(String cause, int status) {
    return new RetryOn(List.of(cause)).includes(ErrorType.HTTP_ERROR, status);
  }

  @Test
  void matchesSingleStatusesClassesAndRanges() {
    assertTrue(retries("404", 404) && !retries("404", 405));
    assertTrue(retries("4xx", 400) && retries("4xx", 499) && !retries("4xx", 500));
    assertTrue(retries("50x", 509) && !retries("50x", 510));
    assertTrue(retries("409-410", 410) && !retries("409-410", 411));
  }

  @Test
  void unlistedFailuresAreFinal() {
    RetryOn chosen = new RetryOn(List.of("404", "timeout"));
    assertTrue(chosen.includes(ErrorType.TIMEOUT, 0));
    assertFalse(chosen.includes(ErrorType.CONNECTION_ERROR, 0));
    assertFalse(chosen.includes(ErrorType.HTTP_ERROR, 503));
    assertFalse(new RetryOn(List.of()).includes(ErrorType.TIMEOUT, 0));
  }

  @Test
  void theDefaultCombinesWithListedCauses() {
    RetryOn more = new RetryOn(List.of(RetryOn.USUAL, "404"));
    for (int status : new int[] {404, 408, 425, 429, 500, 599}) {
      assertTrue(more.includes(ErrorType.HTTP_ERROR, status), "" + status);
    }
    assertFalse(more.includes(ErrorType.HTTP_ERROR, 410));
    assertFalse(more.includes(ErrorType.BLOCKED, 0));
  }

  @Test
  void roundTripsThroughText() {
    for (List<String> causes : List.of(List.<String>of(), List.of("default", "5xx", "400-499"))) {
      assertEquals(causes, RetryOn.parse(new RetryOn(causes).text()).causes());
    }
  }

  @Test
  void rejectsSuccessStatusesAndDescendingRanges() {
    for (String wrong : List.of("200", "2xx", "4x4", "599-500", "600", "404 ", "blocked", "")) {
      assertFalse(RetryOn.isCause(wrong), wrong);
    }
  }
}
