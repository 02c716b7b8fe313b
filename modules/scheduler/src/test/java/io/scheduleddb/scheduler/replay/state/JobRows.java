package io.scheduleddb.scheduler.replay.state;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.DeclarationState;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.Outcome;
import io.scheduleddb.api.job.Pause;
import io.scheduleddb.api.job.Policies;
import io.scheduleddb.api.job.Uniqueness;
import io.scheduleddb.api.schema.HealthCodec;
import io.scheduleddb.api.schema.JobSpecCodec;
import io.scheduleddb.api.store.JobStore;
import java.util.HexFormat;
import java.util.Set;

/// Jobs, their specs, and their unique and idempotency keys.
final class JobRows {
  private JobRows() {}

  static void add(Job job, Rows rows) {
    rows.put("job " + job.number(), fields(job));
    rows.put(
        "spec " + job.number(),
        new Fields()
            .add("encoded", JobSpecCodec.bytes(job.spec()))
            .add("fingerprint", rows.writer().fingerprint(job.number())));
    Uniqueness unique = job.spec().policies().unique();
    if (unique != null) {
      NamespaceName namespace = job.id().namespace();
      Long holder = rows.reader().uniqueKeys().lastHolder(namespace, unique.key());
      rows.put(
          "unique_key " + namespace.value() + " " + unique.key(),
          new Fields().add("holder", holder, number -> Long.toString(number)));
    }
  }

  static Fields fields(Job job) {
    Fields fields =
        new Fields()
            .add("id", job.id().value())
            .add("number", job.number())
            .add("created", job.createdAt())
            .add("trace", job.trace(), trace -> trace.trace() + "-" + trace.span())
            .add("status", job.status().text())
            .add("reason", job.reason())
            .add("last_outcome", job.streak().last(), Outcome::text)
            .add("failures", job.streak().failures())
            // Release 1.0 stores this flag for a streak without an outcome, but doesn't read it.
            .add("notified", job.streak().notified() && job.streak().last() != null)
            .add("health", HealthCodec.toBytes(job.healthRecord()), HexFormat.of()::formatHex)
            .add(
                "declaration",
                job.declaration() == DeclarationState.NONE ? null : job.declaration().name())
            .add("next_due", job.nextDue())
            .add("executions", job.executions())
            .add("updated", job.updatedAt())
            .add("revision", job.revision());
    Pause pause = job.pause();
    return pause == null
        ? fields
        : fields
            .add("paused_until", pause.until())
            .add("misfire", pause.misfire(), JobRows::text)
            .add("follows_job", pause.followsJob() ? "yes" : null, String::valueOf);
  }

  static void addIndexes(Set<String> idempotencyKeys, Rows rows) {
    rows.reader()
        .counts()
        .forEach(
            (status, count) -> rows.put("jobs " + status.text(), new Fields().add("count", count)));
    for (JobStore.PauseEnd end : rows.reader().pauseEnds(Rows.ALL)) {
      rows.put("pause_end " + end.job().value(), new Fields().add("at", end.until()));
    }
    for (String key : idempotencyKeys) {
      JobStore.KeyUse use = rows.writer().idempotencyKey(key);
      if (use != null) {
        rows.put(
            "idempotency_key " + key,
            new Fields()
                .add("job", use.job())
                .add("due", use.due())
                .add("fingerprint", use.fingerprint()));
      }
    }
  }

  private static String text(Policies.Misfire misfire) {
    return switch (misfire) {
      case FIRE_ALL -> "fire_all";
      case FIRE_LAST -> "fire_last";
      case SKIP -> "skip";
    };
  }
}
