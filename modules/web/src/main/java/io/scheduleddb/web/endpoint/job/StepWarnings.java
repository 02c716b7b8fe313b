package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.delivery.Execution;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.job.JobStatus;
import io.scheduleddb.api.job.Policies.Overlap;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.schema.JobSchema;
import io.scheduleddb.api.service.ExecutionProgress;
import io.scheduleddb.api.service.JobService;
import io.scheduleddb.api.service.Services;
import io.scheduleddb.api.service.StepService;
import io.scheduleddb.api.step.StoredStep;
import io.scheduleddb.web.http.ApiRequest;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Warns if a request repeats stored steps, or leaves behind an execution that could continue.
record StepWarnings(Services services, JobService jobs) {
  StepWarnings(ApiRequest exchange) {
    this(exchange.parts().services(), exchange.parts().scheduling());
  }

  /// Returns the warnings for a job that is about to be triggered. Afterward, the new execution
  /// could already be the latest one.
  List<String> ofTrigger(JobId id, @Nullable String payload) {
    try {
      Job job = jobs.job(id, Consistency.LOCAL);
      if (job.status() == JobStatus.CANCELLED) {
        return List.of();
      }
      // With its own payload, the trigger asks for other work than that of a suspended execution.
      return Stream.concat(
              ofFailure(job, payload).stream(),
              payload == null ? ofSuspension(job).stream() : Stream.empty())
          .toList();
    } catch (ProblemException e) {
      return List.of(); // The trigger reports the problem.
    }
  }

  /// Returns [#ofTrigger] for the jobs that have warnings.
  Map<JobId, List<String>> ofTriggers(List<JobId> ids) {
    return byJob(ids, id -> ofTrigger(id, null));
  }

  /// Returns warnings for the jobs whose steps stay with their current handler.
  Map<JobId, List<String>> ofNewHandler(List<JobId> ids, String handler) {
    return byJob(
        ids,
        id -> {
          try {
            Job job = jobs.job(id, Consistency.LOCAL);
            return handler.equals(JobSchema.HANDLER.of(job.spec())) ? List.of() : ofOldHandler(job);
          } catch (ProblemException e) {
            return List.of(); // The change reports the problem.
          }
        });
  }

  private List<String> ofOldHandler(Job job) {
    Execution failed = services.steps().failureWithSteps(job, null);
    if (failed != null && failed.outcome() != null) {
      return List.of(
          "job %s: with another handler, a redelivery of the execution at %s repeats its stored steps, with other idempotency keys"
              .formatted(job.id().name(), failed.due()));
    }
    // A one-time job with such an execution is refused instead.
    return !job.spec().schedule().recurring()
        ? List.of()
        : services.steps().resumableExecutions(job).stream()
            .limit(1)
            .map(each ->
                "job %s: the execution at %s has steps or is suspended, so it keeps its handler; keep a worker for that handler until it ends"
                    .formatted(job.id().name(), each.due()))
            .toList();
  }

  private static Map<JobId, List<String>> byJob(
      List<JobId> ids, Function<JobId, List<String>> warnings) {
    return ids.stream()
        .map(id -> Map.entry(id, warnings.apply(id)))
        .filter(each -> !each.getValue().isEmpty())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
  }

  /// Returns the warnings without those about the jobs that were refused.
  static List<String> except(Map<JobId, List<String>> warnings, Set<JobId> refused) {
    return warnings.entrySet().stream()
        .filter(each -> !refused.contains(each.getKey()))
        .flatMap(each -> each.getValue().stream())
        .sorted()
        .toList();
  }

  /// Returns a warning if a new execution repeats the steps of a failed one.
  ///
  /// @param payload that of the new execution, or null for the job's
  List<String> ofFailure(Job job, @Nullable String payload) {
    Execution failed = services.steps().failureWithSteps(job, payload);
    Overlap overlap = job.spec().policies().overlap();
    // The request starts or moves the retry of a one-time job.
    if (failed == null
        || (failed.outcome() == null
            && !job.spec().schedule().recurring()
            && (overlap == Overlap.SKIP || overlap == Overlap.QUEUE))) {
      return List.of();
    }
    return List.of(
        "a new execution of job %s repeats the stored steps of its unsuccessful execution at %s, with other idempotency keys; to continue after those steps, %s instead"
            .formatted(
                job.id().name(),
                failed.due(),
                failed.outcome() == null ? "retry the job" : "redeliver that execution"));
  }

  /// Returns a warning if an execution is suspended.
  private List<String> ofSuspension(Job job) {
    return services.steps().resumableExecutions(job).stream()
        .filter(StepService.Resumable::isSuspended)
        .limit(1)
        .map(each ->
            "job %s: the execution at %s is suspended, and a trigger doesn't wake it: the new execution starts from the first step%s"
                .formatted(
                    job.id().name(),
                    each.due(),
                    each.isHeld() ? "; to continue, resume the job instead" : remedyForWait(job)))
        .toList();
  }

  private String remedyForWait(Job job) {
    ExecutionProgress.Suspended wait = services.executions().sleep(job);
    if (wait == null) {
      return "";
    }
    if (wait.awaited() == StoredStep.Kind.EVENT) {
      return "; to continue, send the event that it waits for";
    }
    return wait.awaited() == StoredStep.Kind.CHILDREN
        ? "; the suspended one continues when its children have ended"
        : "; to end a sleep, retry the job instead";
  }
}
