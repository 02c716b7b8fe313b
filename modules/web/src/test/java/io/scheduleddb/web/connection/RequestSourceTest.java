package io.scheduleddb.web.connection;

import static org.junit.jupiter.api.Assertions.assertFalse;

import io.helidon.common.buffers.DataReader;
import io.helidon.webserver.http1.Http1Config;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RequestSourceTest {
  private final CompletableFuture<byte[]> nextBytes = new CompletableFuture<>();

  @SuppressWarnings("NullAway") // No response is written.
  private RequestSource silentClient() {
    TransferPace pace = new TransferPace(Duration.ofMinutes(1));
    return new RequestSource(
        DataReader.create(nextBytes::join),
        pace,
        new ResponseSink(null, pace),
        Http1Config.create(),
        () -> true,
        new ConnectionMemory(1 << 30, false).account());
  }

  /// Threads that a virtual thread wakes share its carrier, where they can only yield to each
  /// other.
  @Test
  void pollsThatWakeTogetherAllCheckTheirConnections() throws Exception {
    CompletableFuture<Boolean> work = new CompletableFuture<>();
    List<CompletableFuture<Boolean>> polls =
        Stream.generate(this::silentClient)
            .limit(32L * Runtime.getRuntime().availableProcessors())
            .map(source ->
                CompletableFuture.supplyAsync(
                    () -> work.join() && source.isDisconnected(), Thread::startVirtualThread))
            .toList();
    try {
      while (work.getNumberOfDependents() < polls.size()) {
        Thread.onSpinWait();
      }
      Thread.startVirtualThread(() -> work.complete(true));
      for (CompletableFuture<Boolean> poll : polls) {
        assertFalse(poll.get(20, TimeUnit.SECONDS));
      }
    } finally {
      nextBytes.complete(new byte[1]);
    }
  }
}
