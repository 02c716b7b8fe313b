package io.scheduleddb.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.scheduleddb.api.job.Target;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfidentialHeaderTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          X-Pass        | a                          | true
          X-Passwd      | a                          | true
          X-Jwt         | a                          | true
          X-Session     | a                          | true
          X-Custom      | Bearer a                   | true
          Cookie        | a=PW6; b={secret:s1}       | true
          X-Api-Key     | PW6{secret:s1}             | true
          Cookie        | a={secret:a}; b={secret:b} | false
          Authorization | Bearer {secret:s1}         | false
          Authorization | Token token="{secret:s1}"  | false
          X-Api-Key     | {secret:id}:{secret:key}   | false
          Accept        | text/plain                 | false
          """)
  void recognizesCredentialsByNameOrScheme(String name, String value, boolean confidential) {
    assertEquals(confidential, new Target.Header(name, value).isConfidential());
  }
}
