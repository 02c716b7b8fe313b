package io.scheduleddb.testkit.model;

import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.LogPosition;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// A command at the moment when the first node applies it.
///
/// @param time the timestamp that the leader assigned
public record LoggedCommand(Command command, Reply reply, LogPosition position, Instant time) {
  /// Returns the job with this id if the command created it, or null otherwise.
  public @Nullable Job created(JobId id) {
    return stored(reply).stream().filter(job -> job.id().equals(id)).findFirst().orElse(null);
  }

  /// Returns the jobs that were created.
  public static List<Job> stored(Reply reply) {
    return switch (reply) {
      case Reply.Stored(Job job, boolean created, _) when created -> List.of(job);
      case Reply.StoredAll(List<Reply.Stored> all) ->
          all.stream().filter(Reply.Stored::created).map(Reply.Stored::job).toList();
      default -> List.of();
    };
  }
}
