package io.scheduleddb.client;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.http.HttpHeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class CallerWarningsTest {
  /** Otherwise a program that ends after the call would lose the warning. */
  @Test
  void aCallWaitsForItsWarningsButOnlyOnceForABlockedLog() throws InterruptedException {
    CompletableFuture<Boolean> unblocked = new CompletableFuture<>();
    Logger logger = Logger.getLogger("io.scheduleddb.client");
    logger.setLevel(Level.WARNING);
    logger.setFilter(line -> !line.getMessage().endsWith("blocks the log") || unblocked.join());
    List<String> warnings =
        IntStream.range(0, 40).mapToObj(i -> "299 - \"" + i + " blocks the log\"").toList();
    HttpHeaders headers = HttpHeaders.of(Map.of("Warning", warnings), (a, b) -> true);
    try {
      long start = System.nanoTime();
      new ServerWarnings().log(headers);
      Duration waited = Duration.ofNanos(System.nanoTime() - start);
      assertTrue(waited.toSeconds() >= 1 && waited.toSeconds() < warnings.size(), waited::toString);
    } finally {
      unblocked.complete(false);
      BackgroundLog.flush();
      logger.setFilter(null);
      logger.setLevel(null);
    }
  }
}
