package io.scheduleddb.scheduler;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.access.ApiKey;
import io.scheduleddb.api.access.KeyBinding;
import io.scheduleddb.api.access.KeyToken;
import io.scheduleddb.api.access.Scope;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.ApiKeyService;
import io.scheduleddb.api.service.ApiKeyService.Draft;
import io.scheduleddb.api.service.ApiKeyService.Issued;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ApiKeyTest {
  private static final Duration HOUR = Duration.ofHours(1);

  @TempDir Path directory;
  private Simulation simulation;

  @BeforeEach
  void boot() {
    simulation = new Simulation(directory, 1);
    simulation.advance(Duration.ofSeconds(1));
  }

  @AfterEach
  void close() {
    simulation.close();
  }

  private <T> T ask(Function<ApiKeyService, T> question) {
    return simulation.askServices(services -> question.apply(services.keys()));
  }

  private Issued create(@Nullable Instant expiresAt) {
    return ask(
        keys -> keys.create(new Draft("billing", Set.of(Scope.READ), KeyBinding.NONE, expiresAt)));
  }

  private boolean isTaken(KeyToken token) {
    return simulation.<Boolean>askServices(services -> services.keys().authenticate(token) != null);
  }

  private @Nullable Instant lastUse(Issued issued) {
    simulation.applyLog();
    return simulation.<@Nullable Instant>askServices(
        services -> services.keys().key(issued.key().id(), Consistency.LOCAL).lastUsedAt());
  }

  @Test
  void aKeyIsAcceptedUntilItExpiresEvenAfterACrash() {
    Issued issued = create(simulation.now().plus(HOUR));
    assertEquals(true, isTaken(issued.token()));
    simulation.crash();
    assertEquals(true, isTaken(issued.token()));
    simulation.advance(HOUR);
    assertEquals(false, isTaken(issued.token()));
  }

  @Test
  void aDeletedKeyIsRefusedAtOnce() {
    Issued issued = create(null);
    ask(keys -> {
      keys.delete(issued.key().id());
      return true;
    });
    assertEquals(false, isTaken(issued.token()));
    var refusal =
        assertThrows(
            ProblemException.class,
            () -> ask(keys -> keys.rotate(issued.key().id(), Duration.ZERO)));
    assertEquals(Problem.Kind.NOT_FOUND, refusal.problem().kind());
  }

  @Test
  void bothTokensAreAcceptedDuringARotationsOverlap() {
    Issued first = create(null);
    Issued second = ask(keys -> keys.rotate(first.key().id(), HOUR));
    assertEquals(true, isTaken(first.token()) && isTaken(second.token()));
    simulation.advance(HOUR);
    assertEquals(false, isTaken(first.token()));
    assertEquals(true, isTaken(second.token()));
  }

  @Test
  void useIsRecordedOnceAnHour() {
    Issued issued = create(null);
    assertNull(lastUse(issued));
    isTaken(issued.token());
    Instant first = lastUse(issued);
    assertNotNull(first);
    simulation.advance(Duration.ofMinutes(59));
    isTaken(issued.token());
    assertEquals(first, lastUse(issued));
    simulation.advance(Duration.ofMinutes(2));
    isTaken(issued.token());
    assertEquals(simulation.now(), lastUse(issued));
  }

  @Test
  void aRepeatedRotationKeepsTheOriginalTokenUntilItsDeadline() {
    Issued original = create(null);
    ask(keys -> keys.rotate(original.key().id(), HOUR));
    simulation.advance(Duration.ofMinutes(30));
    Issued newest = ask(keys -> keys.rotate(original.key().id(), HOUR));
    assertEquals(true, isTaken(original.token()) && isTaken(newest.token()));
    simulation.advance(Duration.ofMinutes(30));
    assertEquals(false, isTaken(original.token()));
  }

  @Test
  void aRotationWithoutOverlapRevokesAllEarlierTokens() {
    Issued first = create(null);
    Issued second = ask(keys -> keys.rotate(first.key().id(), HOUR));
    ask(keys -> keys.rotate(first.key().id(), Duration.ZERO));
    assertEquals(false, isTaken(first.token()) || isTaken(second.token()));
  }

  @Test
  void aKeyKeepsABoundedNumberOfTokens() {
    Issued issued = create(null);
    String id = issued.key().id();
    for (int i = 0; i < 2 * ApiKey.MAX_SECRETS; i++) {
      issued = ask(keys -> keys.rotate(id, HOUR));
    }
    assertEquals(ApiKey.MAX_SECRETS, issued.key().secrets().size());
  }
}
