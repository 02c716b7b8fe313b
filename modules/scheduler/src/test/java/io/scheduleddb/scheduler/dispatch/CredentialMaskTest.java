package io.scheduleddb.scheduler.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.scheduleddb.api.job.LeaseTerms;
import io.scheduleddb.api.job.Target;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CredentialMaskTest {
  private static Target.Http target(Target.Proof proof, Target.Header... headers) {
    return new Target.Http(
        "http://a.test/",
        "POST",
        List.of(headers),
        null,
        Target.Body.RAW,
        Duration.ofSeconds(1),
        proof);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Authorization | Basic cGFzc3dvcmQ=      | got Basic cGFzc3dvcmQ=. | got Basic ***.
          X-Pass        | hunter22                | wrong: hunter22!        | wrong: ***!
          X-Custom      | Bearer abc123xyz        | token abc123xyz expired | token *** expired
          Cookie        | a=hunter22; b={secret:s} | {"a":"hunter22"}       | {"a":"***"}
          X-Auth-Check  | true                    | {"ok":true}             | {"ok":true}
          Accept        | text/plain              | text/plain              | text/plain
          """)
  void masksEchoedHeaderCredentials(String name, String value, String response, String expected) {
    assertEquals(
        expected,
        CredentialMask.hide(response, target(Target.Proof.NONE, new Target.Header(name, value))));
  }

  @Test
  void masksAnEchoedToken() {
    Target.Http target = target(new Target.Proof(null, "https://a.test"));
    assertEquals(
        "Bearer *** is bad", CredentialMask.hide("Bearer eyJhb.eyJpc-_.c2ln is bad", target));
    assertEquals("Bearer ***", CredentialMask.hide("Bearer eyJhb.eyJ", target));
  }

  @Test
  void masksAnEchoedLeaseToken() {
    Target.Http target =
        new Target.Http(
            "http://a.test/",
            "POST",
            List.of(),
            null,
            Target.Body.RAW,
            Duration.ofSeconds(1),
            Target.Proof.NONE,
            new LeaseTerms(Duration.ofHours(1), null));
    assertTrue(CredentialMask.applies(target));
    assertEquals(
        "bad /leases/sdbl_********",
        CredentialMask.hide("bad /leases/sdbl_AAAAAAAAAAEAAAGb-_0123", target));
  }
}
