package io.scheduleddb.web.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.service.SecretService;
import io.scheduleddb.api.service.Services;
import org.junit.jupiter.api.Test;

class AllowedServicesTest {
  @Test
  void forbidsEveryServiceThatWasNotAllowed() {
    SecretService secrets = new BoundSecretService();
    Services services = new AllowedServices().allow(SecretService.class, secrets).build();

    assertSame(secrets, services.secrets());
    ProblemException refusal =
        assertThrows(ProblemException.class, () -> services.keys().delete("key"));
    assertEquals(Problem.Kind.FORBIDDEN, refusal.problem().kind());
    assertThrows(ProblemException.class, () -> services.namespaces().names());
  }
}
