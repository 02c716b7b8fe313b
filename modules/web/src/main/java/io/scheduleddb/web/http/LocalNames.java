package io.scheduleddb.web.http;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.QueuePlacement;
import io.scheduleddb.api.schedule.JobExclusions;
import io.scheduleddb.api.schema.JobDraft;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.schema.JobValues;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Converts between local names, which users see within a namespace, and qualified names, which
/// start with the namespace.
public final class LocalNames {
  /// Separates the namespace from the key in a qualified idempotency key. A client's key can't
  /// contain this character.
  private static final char KEY_SEPARATOR = '"';

  private LocalNames() {}

  /// Qualifies the names in `draft` with the given namespace.
  public static JobDraft qualified(JobDraft draft, NamespaceName namespaceName) {
    if (namespaceName.isDefault()) {
      return draft;
    }
    JobValues values = draft.values().copy();
    String id = values.get(JobSchema.ID);
    String queue = values.get(JobSchema.QUEUE);
    List<String> calendars = values.get(JobSchema.EXCLUDE_CALENDARS);
    values.set(JobSchema.ID, id == null ? null : namespaceName.qualify(id));
    // Without a queue, a concurrency key is still scoped to the job's namespace.
    boolean hasKey = values.get(JobSchema.CONCURRENCY_KEY) != null;
    values.set(
        JobSchema.QUEUE,
        queue != null ? namespaceName.qualify(queue) : hasKey ? namespaceName.qualify("") : null);
    values.set(
        JobSchema.EXCLUDE_CALENDARS,
        calendars == null ? null : calendars.stream().map(namespaceName::qualify).toList());
    return new JobDraft(values, draft.fingerprint(), draft.idempotencyKey(), namespaceName);
  }

  public static @Nullable String key(@Nullable String key, NamespaceName namespaceName) {
    return key == null || namespaceName.isDefault()
        ? key
        : namespaceName.value() + KEY_SEPARATOR + key;
  }

  /// Returns `spec` with local queue and calendar names. The ID stays qualified.
  public static JobSpec local(JobSpec spec) {
    if (spec.id().namespace().isDefault()) {
      return spec;
    }
    String queue = spec.placement().queue();
    String name = queue == null ? "" : NamespaceName.local(queue);
    return spec.copy(it -> {
      it.exclude =
          new JobExclusions(
              spec.exclude().calendars().stream().map(NamespaceName::local).toList(),
              spec.exclude().own(),
              spec.exclude().policy());
      it.placement =
          new QueuePlacement(
              name.isEmpty() ? null : name, spec.placement().priority(), spec.placement().key());
    });
  }

  /// Writes a local name, followed by its namespace unless that is `default`.
  public static JsonBuffer write(String member, String qualified, JsonBuffer out) {
    out.name(member).text(NamespaceName.local(qualified));
    NamespaceName namespace = NamespaceName.of(qualified);
    return namespace.isDefault() ? out : out.name("namespace").text(namespace.value());
  }
}
