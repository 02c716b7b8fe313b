package io.scheduleddb.testkit.fuzzing;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.util.EnumSet;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;

/// The features that a history of any kind combines with its own. The [RandomOperator] applies
/// them.
///
/// Two of every seven seeds draw conditions, and use a separate random stream for them. The other
/// seeds, and the mutations that they detect, are therefore unaffected by a change to the draws.
final class Conditions {
  enum Condition {
    /// Namespaces have tight quotas.
    QUOTAS,
    /// Queues have `keep_completed`.
    RETENTION,
    /// Queues are fair, or have strict priorities, key rates or `key_backoff: release`.
    QUEUE_ORDER,
    /// Jobs share concurrency keys.
    KEYS,
    /// Queues and deliveries are paused at times.
    PAUSES,
    /// Disk pressure comes and goes.
    STORAGE_PRESSURE,
    /// A voter's headroom shrinks and grows, so work is held at times.
    HEADROOM
  }

  private static final String QUEUE = "shared";

  final Random random;

  /// Also applies to the seeds without conditions.
  final KeySettings keySettings;

  private final Set<Condition> drawn = EnumSet.noneOf(Condition.class);
  private final long placementSeed;
  private final int keys;

  /// Whether handlers have `hold_key: false`, unless their history decides.
  private final boolean waitsReleaseKeys;

  Conditions(long seed) {
    random = new Random(new SplittableRandom(seed).split().nextLong());
    keySettings = new KeySettings(new Random(new SplittableRandom(~seed).split().nextLong()));
    // The divisor is coprime to those of HistoryKind.
    boolean draws = seed % 7 == 0 || seed % 7 == 5;
    for (Condition condition : Condition.values()) {
      // The headroom has its own draw, which leaves the other conditions of a seed as they are.
      if (draws
          && (condition == Condition.HEADROOM
              ? new SplittableRandom(~seed).nextBoolean()
              : random.nextBoolean())) {
        drawn.add(condition);
      }
    }
    placementSeed = random.nextLong();
    keys = 1 + random.nextInt(3);
    // Parents that hold their keys deadlock for longer than a history lasts if their children need
    // each other's keys, or if the jobs with their key fill the namespace.
    boolean mayDeadlock = has(Condition.QUOTAS) || (has(Condition.KEYS) && keys > 1);
    waitsReleaseKeys = mayDeadlock || new SplittableRandom(seed).nextBoolean();
  }

  boolean has(Condition condition) {
    return drawn.contains(condition);
  }

  boolean isEmpty() {
    return drawn.isEmpty();
  }

  /// Returns whether successful executions may be purged while the history runs.
  boolean purges() {
    return has(Condition.RETENTION) || has(Condition.STORAGE_PRESSURE) || has(Condition.QUOTAS);
  }

  /// Returns true once in `times`, but never in a history without conditions. A generator uses this
  /// for its rarer cases.
  boolean onceIn(int times) {
    return !isEmpty() && random.nextInt(times) == 0;
  }

  /// Gives a job a queue and a concurrency key, if it lacks one that the conditions need. Jobs with
  /// the same ID get the same key, so a repeated request stays the same.
  JobValues place(JobValues job) {
    String id = job.get(JobSchema.ID);
    NamespaceName namespace = NamespaceName.of(Objects.toString(id, ""));
    if (has(Condition.RETENTION) || has(Condition.QUEUE_ORDER) || has(Condition.PAUSES)) {
      job.complete(JobSchema.QUEUE, () -> namespace.qualify(QUEUE));
    } else if (has(Condition.KEYS) && !namespace.isDefault()) {
      // The API uses this unnamed queue to keep the keys of namespaces apart.
      job.complete(JobSchema.QUEUE, () -> namespace.qualify(""));
    }
    if (has(Condition.KEYS)) {
      int key = new SplittableRandom(placementSeed + Objects.hashCode(id)).nextInt(keys);
      job.complete(JobSchema.CONCURRENCY_KEY, () -> key == 0 ? "shared" : "k" + key);
    }
    if (waitsReleaseKeys
        && job.get(JobSchema.HANDLER) != null
        && job.get(JobSchema.CONCURRENCY_KEY) != null) {
      job.complete(JobSchema.HOLD_KEY, () -> false);
    }
    return job;
  }

  @Override
  public String toString() {
    return drawn.toString();
  }
}
