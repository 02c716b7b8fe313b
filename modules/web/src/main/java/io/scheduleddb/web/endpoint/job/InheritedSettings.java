package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.NamespaceName;
import io.scheduleddb.api.job.JobSpec;
import io.scheduleddb.api.job.NotificationRule;
import io.scheduleddb.api.job.Queue;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.web.resource.QueueField;
import io.scheduleddb.web.resource.QueueSchema;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds the queue settings that a job loses in another queue. It reads [QueueSchema], so a new
/// setting needs no change here.
final class InheritedSettings {
  private InheritedSettings() {}

  /// Returns the names of the settings that `from` has, and that neither `to` nor the job replaces.
  static List<String> lost(JobSpec job, Queue from, Queue to) {
    // A notification rule is inherited member by member, so it can also be lost in part.
    Queue kept = to.copy(it -> it.notifications = job.notifications().within(to.notifications()));
    Queue completed =
        kept.copy(it -> it.notifications = kept.notifications().within(from.notifications()));
    return QueueSchema.FIELDS.stream()
        .filter(field ->
            switch (valueOf(field, from)) {
              case null -> false;
              case NotificationRule _ ->
                  !Objects.equals(valueOf(field, kept), valueOf(field, completed));
              default -> valueOf(field, kept) == null && !hasOwn(job, field.name());
            })
        .map(QueueField::name)
        .toList();
  }

  /// Returns the warning about lost settings. The names of the queues are qualified.
  static String warning(Stream<String> settings, Stream<String> from, String to) {
    return "jobs that move to queue %s lose %s, which they inherited from queue %s"
        .formatted(NamespaceName.local(to), list(settings), list(from.map(NamespaceName::local)));
  }

  private static String list(Stream<String> names) {
    return names.distinct().collect(Collectors.joining(", "));
  }

  /// Returns null if the queue has the default.
  private static @Nullable Object valueOf(QueueField<?> field, Queue queue) {
    Object value = field.getter().apply(queue);
    return Objects.equals(value, field.getter().apply(Queue.unlimited(queue.name())))
        ? null
        : value;
  }

  private static boolean hasOwn(JobSpec job, String name) {
    return JobSchema.fields().stream()
        .anyMatch(field -> field.toString().equals(name) && field.of(job) != null);
  }
}
