package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProblemCodeTest {
  private static ProblemCode code(int status, Map<String, String> problem) {
    return ApiException.ofElement(status, JsonObject.of(problem)).code();
  }

  @Test
  void theCodeDoesNotDependOnTheWording() {
    assertEquals(
        ProblemCode.JOB_NOT_FOUND, code(404, Map.of("code", "job_not_found", "detail", "gone")));
  }

  @ParameterizedTest
  @CsvSource({"not_found", "added_later"})
  void anUnknownCodeIsOther(String code) {
    assertEquals(
        ProblemCode.OTHER, code(404, Map.of("code", code, "detail", "there is no job \"a\"")));
  }
}
