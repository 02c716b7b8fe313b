package io.scheduleddb.testkit.simulation;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.Reply;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;

/// A pending command and the node that waits for its reply.
///
/// @param deferredUntil until when it needs no log entry of its own
record WaitingCommand(
    Command command, CompletableFuture<Reply> reply, SimulatedNode home, Instant deferredUntil) {
  /// Fails the reply, because the outcome is unknown.
  void failAsUnknown() {
    reply.completeExceptionally(new ProblemException(Problem.Kind.UNAVAILABLE, "outcome unknown"));
  }
}
