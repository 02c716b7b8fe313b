package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.job.KeyOverrides;
import io.scheduleddb.api.job.Queue;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

/// Draws the `key_backoff` and `key_overrides` of queues. It has its own random stream, so a
/// history whose queues get neither is unaffected by the draws.
final class KeySettings {
  /// The concurrency keys that the histories use.
  private static final List<String> KEYS = List.of("k0", "k1", "key", "shared");

  private final Random random;

  KeySettings(Random random) {
    this.random = random;
  }

  /// Returns a copy of a queue with new values for both settings.
  Queue draw(Queue queue) {
    Map<String, KeyOverrides.Limits> overrides = new HashMap<>();
    for (String key : KEYS) {
      int concurrency =
          queue.keyConcurrency() > 0 && random.nextInt(3) == 0 ? 1 + random.nextInt(4) : 0;
      Queue.Rate rate = queue.keyRate() != null && random.nextBoolean() ? rate() : null;
      if (concurrency > 0 || rate != null) {
        overrides.put(key, new KeyOverrides.Limits(concurrency, rate));
      }
    }
    return drawBackoff(queue).copy(it -> it.keyOverrides = new KeyOverrides(overrides));
  }

  /// Returns a copy of a queue with a new `key_backoff`.
  Queue drawBackoff(Queue queue) {
    Queue.KeyBackoff[] all = Queue.KeyBackoff.values();
    Queue.KeyBackoff drawn = all[random.nextInt(all.length)];
    return queue.copy(it -> it.keyBackoff = drawn);
  }

  private Queue.Rate rate() {
    return new Queue.Rate(2 + random.nextInt(14), Duration.ofSeconds(4), random.nextInt(4));
  }
}
