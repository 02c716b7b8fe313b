package io.scheduleddb.delivery;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.ErrorType;
import io.scheduleddb.api.job.OAuthClient;
import io.scheduleddb.api.job.OAuthClient.Authentication;
import io.scheduleddb.testkit.cluster.Await;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class AccessTokenCacheTest {
  private static final NamespaceName SHOP = new NamespaceName("shop");
  private static final OAuthClient CLIENT =
      new OAuthClient("http://id.test/", "id", "secret", Authentication.BASIC, "", "", "", "");

  private final AtomicLong nanos = new AtomicLong();
  private final AtomicInteger requests = new AtomicInteger();
  private final AccessTokenCache cache = new AccessTokenCache(nanos::get);
  private Duration lifetime = Duration.ofHours(1);

  private AccessTokenCache.Issued issue() {
    return new AccessTokenCache.Issued("t" + requests.incrementAndGet(), lifetime);
  }

  private AccessTokenCache.Token token() throws InterruptedException {
    return cache.token(SHOP, CLIENT, this::issue);
  }

  private void advance(long seconds) {
    nanos.addAndGet(Duration.ofSeconds(seconds).toNanos());
  }

  @ParameterizedTest
  @CsvSource({"3600, 3540", "20, 15", "999999999999, 86340"})
  void replacesATokenBeforeItExpires(long seconds, long usable) throws InterruptedException {
    lifetime = Duration.ofSeconds(seconds);
    token();
    advance(usable - 1);
    assertEquals("t1", token().value());
    advance(1);
    assertEquals("t2", token().value());
  }

  @Test
  void aTokenThatExpiresAtOnceIsUsedOnce() throws InterruptedException {
    lifetime = Duration.ZERO;
    assertEquals("t1", token().value());
    assertEquals("t2", token().value());
  }

  @Test
  void anotherNamespaceOrSecretGetsItsOwnToken() throws InterruptedException {
    token();
    assertEquals("t2", cache.token(NamespaceName.DEFAULT, CLIENT, this::issue).value());
    assertEquals("t3", cache.token(SHOP, CLIENT.withSecret("guess"), this::issue).value());
  }

  @Test
  void aLate401DoesNotDiscardTheNextToken() throws InterruptedException {
    AccessTokenCache.Token first = token();
    first.responded(401);
    token().responded(200);
    first.responded(401);
    assertEquals("t2", token().value());
    token().responded(401);
    assertEquals("t3", token().value());
  }

  @Test
  void aReceiverThatRejectsEveryTokenCausesFewRequests() throws InterruptedException {
    for (int second = 0; second < 25; second++) {
      token().responded(401);
      token().responded(401);
      advance(1);
    }
    assertEquals(4, requests.get());
  }

  @Test
  void aFailureIsSharedForOneSecond() throws InterruptedException {
    AccessTokenCache.Source failing =
        () -> {
          throw new TokenRequestException(new CallFailure(ErrorType.UNKNOWN, "down"));
        };
    assertThrows(TokenRequestException.class, () -> cache.token(SHOP, CLIENT, failing));
    assertThrows(TokenRequestException.class, this::token);
    advance(1);
    assertEquals("t1", token().value());
  }

  @Test
  void aWaitingCallTakesOverFromAnAbortedOne() throws Exception {
    Thread first = startHangingRequest();
    FutureTask<AccessTokenCache.Token> second = new FutureTask<>(this::token);
    Thread waiting = Thread.ofVirtual().start(second);
    Await.SHORT.untilEquals("the second thread", Thread.State.WAITING, waiting::getState);
    assertEquals(0, requests.get());
    first.interrupt();
    assertEquals("t1", second.get().value());
  }

  @Test
  void aHangingRequestStopsBlockingNewCalls() throws Exception {
    Thread first = startHangingRequest();
    advance(30);
    assertEquals("t1", token().value());
    first.interrupt();
  }

  private Thread startHangingRequest() throws InterruptedException {
    CountDownLatch started = new CountDownLatch(1);
    AccessTokenCache.Source hanging =
        () -> {
          started.countDown();
          new CountDownLatch(1).await();
          return issue();
        };
    Thread thread =
        Thread.ofVirtual().start(new FutureTask<>(() -> cache.token(SHOP, CLIENT, hanging)));
    started.await();
    return thread;
  }

  @Test
  void aNamespaceWithManyClientsEvictsOnlyItsOwnTokens() throws InterruptedException {
    token();
    for (int i = 0; i < AccessTokenCache.MAX_ENTRIES; i++) {
      cache.token(NamespaceName.DEFAULT, CLIENT.withSecret("s" + i), this::issue);
    }
    assertEquals("t1", token().value());
    assertEquals(
        "t1002", cache.token(NamespaceName.DEFAULT, CLIENT.withSecret("s0"), this::issue).value());
  }
}
