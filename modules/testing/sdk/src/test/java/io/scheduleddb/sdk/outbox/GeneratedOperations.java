package io.scheduleddb.sdk.outbox;

import io.scheduleddb.client.NewJob;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;

/// Generates enqueues, replacements and cancellations of a few jobs with a few keys.
///
/// It leaves out the two cases in which the manual says that the outbox differs from the API: a
/// change to the holder of a unique key after a duplicate, and a replacement that gives a job a
/// time that it had before.
final class GeneratedOperations {
  enum Kind {
    ENQUEUE,
    REPLACE,
    CANCEL
  }

  /// `pause` is how far the clock advances before the operation.
  record Step(
      Duration pause,
      Kind kind,
      String id,
      String key,
      String uniqueKey,
      Duration delay,
      String payload) {
    NewJob job(String url) {
      NewJob job = NewJob.in(delay).id(id).queue("q").concurrencyKey(key).webhookUrl(url);
      return (uniqueKey == null ? job : job.uniqueKey(uniqueKey)).payload(payload);
    }

    @Override
    public String toString() {
      return "%n+%d ms %s %s, key %s, unique key %s, delay %s, payload %s"
          .formatted(pause.toMillis(), kind, id, key, uniqueKey, delay, payload.strip());
    }
  }

  private final Random random;
  private final List<Step> steps = new ArrayList<>();
  private final List<String> ids = new ArrayList<>();
  private final Map<String, String> holders = new HashMap<>();
  private final Set<String> untouchable = new HashSet<>();
  private final Set<String> writtenAtThisTime = new HashSet<>();
  private final Set<String> cancelled = new HashSet<>();
  private final Map<String, String> keys = new HashMap<>();
  private boolean mustPause;

  private GeneratedOperations(Random random) {
    this.random = random;
  }

  static List<Step> of(Random random, int count) {
    GeneratedOperations operations = new GeneratedOperations(random);
    while (operations.steps.size() < count) {
      operations.add();
    }
    return operations.steps;
  }

  private void add() {
    int choice = random.nextInt(10);
    if (choice < 6 || ids.isEmpty()) {
      create(choice == 0 ? Kind.REPLACE : Kind.ENQUEUE);
      return;
    }
    String id = ids.get(random.nextInt(ids.size()));
    if (untouchable.contains(id)) {
      return;
    }
    holders.values().remove(id);
    if (choice < 8) {
      cancelled.add(id);
      add(Kind.CANCEL, id, null);
      return;
    }
    // Equal times are ordered by creation, which is defined only among the jobs of one key.
    boolean changesKey = cancelled.remove(id) || random.nextInt(4) == 0;
    if (changesKey) {
      keys.put(id, key());
    }
    mustPause |= changesKey || writtenAtThisTime.contains(id);
    add(Kind.REPLACE, id, null);
    mustPause = changesKey;
  }

  private void create(Kind kind) {
    String id = "job-" + steps.size();
    String uniqueKey =
        kind == Kind.ENQUEUE && random.nextInt(3) == 0 ? "u" + random.nextInt(3) : null;
    String holder = uniqueKey == null ? null : holders.putIfAbsent(uniqueKey, id);
    if (holder == null) {
      ids.add(id);
    } else {
      untouchable.add(holder);
    }
    keys.put(id, key());
    add(kind, id, uniqueKey);
  }

  private String key() {
    return "k" + random.nextInt(3);
  }

  private void add(Kind kind, String id, String uniqueKey) {
    Duration pause = Duration.ofMillis(mustPause || random.nextInt(5) == 0 ? 1 : 0);
    mustPause = false;
    if (pause.isPositive()) {
      writtenAtThisTime.clear();
    }
    writtenAtThisTime.add(id);
    // No job is due before the last step, because a replacement can't withdraw a due execution.
    Duration delay = Duration.ofSeconds(random.nextInt(5) == 0 ? 5 : 1);
    String payload = "v" + steps.size() + " ".repeat(random.nextInt(4) == 0 ? 1000 : 0);
    steps.add(new Step(pause, kind, id, keys.get(id), uniqueKey, delay, payload));
  }
}
