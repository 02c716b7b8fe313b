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
    CompletableFuture<String> told = new CompletableFuture<>();
    try (PortWatch _ = watchAPortThatIsClosed(told)) {
      String what = told.get(20, TimeUnit.SECONDS);
      assertTrue(what.startsWith("the API is no longer listening"), what);
    }
  }

  private static PortWatch watchAPortThatIsClosed(CompletableFuture<String> told)
      throws IOException {
    try (ServerSocket listening = new ServerSocket(0)) {
      PortWatch watch =
          PortWatch.start(
              "0.0.0.0",
              listening.getLocalPort(),
              Duration.ofMillis(5),
              (what, _) -> told.complete(what));
      // The watch has connected, which shows that it checks the right port.
      listening.accept().close();
      assertFalse(told.isDone());
      return watch;
    }
  }
}
