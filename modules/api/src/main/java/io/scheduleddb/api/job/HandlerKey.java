package io.scheduleddb.api.job;

import org.jspecify.annotations.Nullable;

/// The jobs of one queue that have the same handler.
///
/// @param queue a qualified name
/// @param handler empty for the jobs that have none
public record HandlerKey(String queue, String handler) {
  /// Stands for all queues and handlers beyond a limit. No valid name has this character.
  public static final HandlerKey OTHER = new HandlerKey("*", "*");

  /// Returns the key of a job, or null if it is in no queue.
  public static @Nullable HandlerKey of(JobSpec spec) {
    return spec.placement().isNamed()
        ? new HandlerKey(
            spec.placement().name(),
            spec.target() instanceof Target.Worker worker ? worker.handler() : "")
        : null;
  }
}
