package io.scheduleddb.scheduler.service;

import io.scheduleddb.api.Invariant;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.TraceContext;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Command;
import io.scheduleddb.api.log.PinnedCommands;
import io.scheduleddb.api.log.Precondition;
import io.scheduleddb.api.log.Replicator;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.log.Reply;
import io.scheduleddb.api.service.JobService.Page;
import io.scheduleddb.api.store.JobStore;
import io.scheduleddb.api.telemetry.Tracing;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// What every service does with a user's request: changes go to the log, and their answers come
/// back; questions are answered from the store once this node has caught up as far as the asker
/// wants.
///
/// Any thread; everything may block but [#propose]. What the log refuses is thrown as a
/// [ProblemException].
public record CommandClient(Replicator replicator, JobStore.Reader reader) {

  /// Waits until the store holds what `consistency` asks for.
  void catchUp(Consistency consistency) {
    await(() -> replicator.readable(consistency).join());
  }

  /// The job as it is in the store.
  ///
  /// @throws ProblemException when there is none
  Job job(JobId id) {
    Job job = reader.job(id);
    if (job == null) {
      throw noJob(id.value());
    }
    return job;
  }

  static ProblemException noJob(String name) {
    return new ProblemException(Problem.Kind.NOT_FOUND, "there is no job \"" + name + "\"");
  }

  Reply submit(Command command) {
    return await(() -> propose(command).join());
  }

  /// The same for a command that counts only while its job is as the client expects.
  Reply submit(JobId id, Precondition expected, Command.Client command) {
    return submit(given(id, expected, command));
  }

  /// A command that counts only while its job is as the client expects.
  static Command given(JobId id, Precondition expected, Command.Client command) {
    return expected instanceof Precondition.None
        ? command
        : new Command.Conditional(id, expected, command);
  }

  /// Submits a command without waiting; a refusal fails the future. It must be one that any node
  /// may be asked for: others don't find the way to the leader.
  CompletableFuture<Reply> propose(Command command) {
    Invariant.check(command.isClients(), "a user's request that only the leader takes", command);
    return PinnedCommands.submit(replicator, audited(command)).thenApply(CommandClient::accepted);
  }

  /// With the request that it is from, where an audit log is kept.
  private static Command audited(Command command) {
    return AuditedRequest.CURRENT.isBound()
        ? new Command.Audited(AuditedRequest.CURRENT.get(), command)
        : command;
  }

  private static Reply accepted(Reply reply) {
    if (reply instanceof Reply.Refused refused) {
      throw new ProblemException(refused.problem());
    }
    return reply;
  }

  /// The result of a future that is joined, with its refusal as it was thrown.
  public static <T> T await(Supplier<T> future) {
    try {
      return future.get();
    } catch (CompletionException e) {
      throw e.getCause() instanceof ProblemException refusal ? refusal : e;
    }
  }

  /// A page of `limit` items out of what was found when one more was asked for.
  static <T> Page<T> page(List<T> found, int limit) {
    boolean more = found.size() > limit;
    return new Page<>(more ? found.subList(0, limit) : found, more);
  }

  /// The span of the request that is served; null when nobody records it.
  static @Nullable TraceContext trace() {
    TraceContext request = Tracing.REQUEST.isBound() ? Tracing.REQUEST.get() : null;
    return request != null && request.isSampled() ? request : null;
  }
}
