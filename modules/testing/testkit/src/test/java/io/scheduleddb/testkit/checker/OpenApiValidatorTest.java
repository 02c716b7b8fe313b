package io.scheduleddb.testkit.checker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The strict validator rejects unlisted fields, except in a schema that lists none.
class OpenApiValidatorTest {
  @ParameterizedTest
  @ValueSource(
      strings = {
        "{job: {payload: {extra: 1}}}",
        "{wrapped: {payload: [1]}}",
        "{extended: {payload: {extra: 1}, to: tomorrow}}"
      })
  void acceptsListedFieldsAndAnyPayload(String example) {
    assertEquals(List.of(), violations(example));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{extra: 1}",
        "{job: {extra: 1}}",
        "{wrapped: {extra: 1}}",
        "{extended: {extra: 1}}"
      })
  void rejectsAnUnlistedField(String example) {
    List<String> violations = violations(example);
    assertEquals(1, violations.size(), violations::toString);
    assertTrue(violations.getFirst().contains("extra"), violations::toString);
  }

  private static List<String> violations(String example) {
    String file =
        """
        components:
          schemas:
            Payload: {description: Any JSON value}
            Job:
              type: object
              properties:
                payload: {allOf: [{$ref: '#/components/schemas/Payload'}]}
            Request:
              type: object
              properties:
                job: {$ref: '#/components/schemas/Job'}
                wrapped: {allOf: [{$ref: '#/components/schemas/Job'}]}
                extended:
                  allOf:
                    - {$ref: '#/components/schemas/Job'}
                    - {type: object, properties: {to: {type: string}}}
              example: %s
        """
            .formatted(example);
    return new OpenApiValidator(file).wrongExamples();
  }
}
