package io.scheduleddb.api.log;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/// Submits commands that may be *pinned* to one job by its number ([Precondition.SameJob]).
///
/// A command can reach the log seconds after it was computed. In that time, its job can be deleted
/// and another job created with the same ID. The pin keeps the command from being applied to the
/// new job. Pins need log format 18, so if the command is rejected during a rolling upgrade, it is
/// submitted again without its pin.
public final class PinnedCommands {
  private PinnedCommands() {}

  /// Submits `command`. The future fails with the same exceptions as [Replicator#submit].
  public static CompletableFuture<Reply> submit(Replicator replicator, Command command) {
    if (!isPinned(command)) {
      return replicator.submit(command);
    }
    CompletableFuture<Reply> result = new CompletableFuture<>();
    var _ =
        replicator
            .submit(command)
            .whenComplete((reply, failure) -> {
              if (isNotUpgraded(failure)) {
                var _ =
                    replicator
                        .submit(unpinned(command))
                        .whenComplete((second, error) -> complete(result, second, error));
              } else {
                complete(result, reply, failure);
              }
            });
    return result;
  }

  /// Returns `command` without its pin.
  public static Command unpinned(Command command) {
    if (command instanceof Envelope envelope
        && envelope.condition()
            instanceof Envelope.Condition(var id, Precondition.SameJob(_, var rest))) {
      return envelope.withCondition(
          rest instanceof Precondition.None ? null : new Envelope.Condition(id, rest));
    }
    return command;
  }

  private static boolean isPinned(Command command) {
    return command instanceof Envelope envelope
        && envelope.condition() instanceof Envelope.Condition(_, Precondition.SameJob _);
  }

  /// Returns whether a command was rejected because a member can't read its log format.
  public static boolean isNotUpgraded(@Nullable Throwable failure) {
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    return cause instanceof ProblemException refusal
        && refusal.problem().kind() == Problem.Kind.NOT_UPGRADED;
  }

  private static void complete(
      CompletableFuture<Reply> result, @Nullable Reply reply, @Nullable Throwable failure) {
    if (failure == null) {
      result.complete(Objects.requireNonNull(reply));
    } else {
      result.completeExceptionally(failure);
    }
  }
}
