package io.scheduleddb.server.process;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class PortWatchTest {
  @Test
  void failsWhenThePortStopsListening() throws Exception {
    CompletableFuture<String> failure = new CompletableFuture<>();
    try (PortWatch _ = watchAPortThatIsClosed(failure)) {
      String what = failure.get(20, TimeUnit.SECONDS);
      assertTrue(what.startsWith("the API is no longer listening"), what);
    }
  }

  private static PortWatch watchAPortThatIsClosed(CompletableFuture<String> failure)
      throws IOException {
    try (ServerSocket listening = new ServerSocket(0)) {
      PortWatch watch =
          PortWatch.start(
              "0.0.0.0",
              listening.getLocalPort(),
              Duration.ofMillis(5),
              (what, _) -> failure.complete(what));
      // The watch has connected, which shows that it checks the right port.
      listening.accept().close();
      assertFalse(failure.isDone());
      return watch;
    }
  }
}
