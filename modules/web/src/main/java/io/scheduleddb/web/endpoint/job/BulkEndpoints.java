package io.scheduleddb.web.endpoint.job;

import io.scheduleddb.api.JsonBuffer;
import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.audit.AuditedRequest;
import io.scheduleddb.api.delivery.Notification;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.WaitingClient;
import io.scheduleddb.api.schedule.WorkMeter;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.SelectedJob;
import io.scheduleddb.api.telemetry.Tracing;
import io.scheduleddb.web.access.Permission;
import io.scheduleddb.web.endpoint.common.AffectedWork;
import io.scheduleddb.web.endpoint.common.BulkLog;
import io.scheduleddb.web.endpoint.common.ChildFilter;
import io.scheduleddb.web.endpoint.common.ListResponse;
import io.scheduleddb.web.endpoint.common.UnknownNames;
import io.scheduleddb.web.http.ApiRequest;
import io.scheduleddb.web.http.ApiResponse;
import io.scheduleddb.web.http.Cursor;
import io.scheduleddb.web.http.QueryParameters;
import io.scheduleddb.web.http.SharedWorkMeter;
import io.scheduleddb.web.job.BulkForm;
import io.scheduleddb.web.json.Scalars;
import io.scheduleddb.web.lease.WorkerDirectory;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// `POST /jobs/bulk`: applies one action to the jobs that match a filter, or to a list of jobs.
public final class BulkEndpoints {
  private static final List<String> FILTER =
      List.of(
          "status",
          "type",
          "label",
          "parent",
          "queue",
          "q",
          "last_outcome",
          "health",
          "retrying",
          "after",
          "handler",
          "concurrency_key",
          "unique_key",
          "worker",
          "payload",
          "contains");

  public static final Set<String> QUERY =
      Stream.concat(FILTER.stream(), Stream.of("cursor", "limit", "dry_run"))
          .collect(Collectors.toUnmodifiableSet());

  /// How many jobs are changed at a time. Concurrent changes are batched into shared log entries.
  private static final int MAX_CONCURRENT_JOBS = 64;

  /// A patch holds several copies of its job, so a longer job counts as several.
  private static final int PATCHED_CHARS_PER_JOB = 8_192;

  /// The response lists at most this many refusals and, for a dry run, at most this many affected
  /// jobs.
  private static final int MAX_LISTED_JOBS = 20;

  private BulkEndpoints() {}

  /// @param matched the jobs that a filter selected; empty if the request lists ids
  /// @param next the position of the next page, or null on the last page
  private record Selection(List<JobId> ids, Map<JobId, SelectedJob> matched, @Nullable Long next) {}

  public static ApiResponse run(ApiRequest request, WorkerDirectory workers) {
    boolean dryRun = request.query().bool("dry_run");
    BulkForm form = BulkForm.read(request.content().requiredText());
    if (form.action() == BulkForm.Action.TRIGGER || form.action() == BulkForm.Action.RETRY) {
      request.rights().require(Permission.TRIGGER);
    }
    Selection selection =
        form.ids() == null ? matching(request, form) : listed(form.ids(), request);
    List<String> warnings = UnknownNames.ofFilter(request);
    List<String> queueWarnings = new Reassignment(request, form).warnings();
    Map<JobId, List<String>> repeatedSteps = stepWarnings(request, form, selection.ids);
    DestinationWarnings destination = new DestinationWarnings(request, form, selection.ids);
    NodeServices node = request.parts();
    JobPauser pauser = new JobPauser(node, form.misfire(), form.reason());
    InFlightAttempts inFlight = new InFlightAttempts(request);
    BulkChange change =
        new BulkChange(
            request,
            form,
            node.scheduling(),
            pauser,
            inFlight,
            node.services().deliveries(),
            node.clock());
    Map<JobId, JobId> ended =
        form.action() == BulkForm.Action.DELETE || form.action() == BulkForm.Action.CANCEL
            ? endedByDeleting(selection, request)
            : Map.of();
    Map<JobId, Problem> refusals = new ConcurrentHashMap<>();
    Set<JobId> recurring = new HashSet<>();
    Set<JobId> sleeping = new HashSet<>();
    AffectedWork affected = new AffectedWork(request);
    if (dryRun) {
      Set<String> takenKeys = new HashSet<>();
      Consumer<JobId> check =
          id -> {
            Job job = change.check(id, selection.matched.get(id), takenKeys);
            if (job == null) {
              return;
            }
            affected.add(job.spec());
            if (node.services().executions().sleep(job) != null) {
              sleeping.add(id);
            }
            if (job.spec().schedule().recurring()) {
              recurring.add(id);
            }
          };
      selection.ids.forEach(id -> attempt(id, check, refusals));
    } else {
      if (form.patchesJobs()) {
        request.memory().reserve(JobReplaceEndpoints.PATCH_MEMORY_BYTES);
      }
      applyConcurrently(
          selection.ids,
          change::patchedLength,
          id -> change.apply(id, selection.matched.get(id)),
          refusals);
      int done = selection.ids.size() - refusals.size();
      BulkLog.write(request, Scalars.word(form.action()), done, refusals.size(), form.reason());
    }
    JsonBuffer out = result(selection, refusals, dryRun, recurring.size());
    if (!sleeping.isEmpty()) {
      out.name("sleeping").number(sleeping.size());
    }
    long started = inFlight.count(selection.ids.size());
    if (started > 0) {
      out.name("in_flight").number(started);
    }
    pauser.write(out);
    affected.write(out);
    return ApiResponse.ok(out.close('}'))
        .warning(warnings)
        .warning(queueWarnings)
        .warning(destination.except(refusals.keySet(), workers))
        .warning(pauser.warnings())
        .warning(JobWarnings.ofDeletion(ended, refusals.keySet()))
        .warning(StepWarnings.except(repeatedSteps, refusals.keySet()));
  }

  private static Map<JobId, List<String>> stepWarnings(
      ApiRequest request, BulkForm form, List<JobId> ids) {
    if (form.handler() != null) {
      return new StepWarnings(request).ofNewHandler(ids, form.handler());
    }
    return form.action() == BulkForm.Action.TRIGGER
        ? new StepWarnings(request).ofTriggers(ids)
        : Map.of();
  }

  /// Finds the schedules that a deletion ends, except those that its later pages delete.
  private static Map<JobId, JobId> endedByDeleting(Selection selection, ApiRequest request) {
    JobFilter later = selection.next == null ? null : JobListEndpoints.filter(request);
    return request
        .parts()
        .scheduling()
        .endedByDeleting(selection.ids, job -> later != null && later.shows(job));
  }

  private static Selection matching(ApiRequest request, BulkForm form) {
    QueryParameters query = request.query();
    if (query.names().stream().noneMatch(FILTER::contains)) {
      throw new ProblemException(
          Problem.Kind.INVALID_REQUEST,
          "no jobs are selected: set ids in the body, or at least one of the query parameters "
              + String.join(", ", FILTER));
    }
    JobFilter requested = JobListEndpoints.filter(request);
    JobFilter filter =
        form.action() == BulkForm.Action.REASSIGN ? Reassignment.narrow(requested) : requested;
    int limit = query.count("limit", ListResponse.MAX_LIMIT, ListResponse.MAX_LIMIT);
    ResultPage<Job, Long> page =
        request
            .parts()
            .scheduling()
            .jobs(filter, Cursor.number(query), limit, request.awaitConsistency());
    Map<JobId, SelectedJob> matched = new LinkedHashMap<>();
    boolean includesNotifications = Notification.areSelectedBy(filter.labels());
    ChildFilter.jobs(request, page)
        .items()
        .forEachRemaining(job -> {
          if (includesNotifications || !job.id().isNotification()) {
            matched.put(job.id(), SelectedJob.of(job, filter));
          }
        });
    return new Selection(List.copyOf(matched.keySet()), matched, page.next());
  }

  private static Selection listed(List<String> ids, ApiRequest request) {
    for (String parameter : request.query().names()) {
      if (!parameter.equals("dry_run")) {
        throw QueryParameters.bad(parameter, "can't be combined with ids in the body");
      }
    }
    var _ = request.awaitConsistency();
    return new Selection(
        ids.stream().distinct().map(id -> new JobId(request.namespace().qualify(id))).toList(),
        Map.of(),
        null);
  }

  /// Changes the jobs, and adds the reason for each refusal to `refusals`, which must be
  /// thread-safe.
  public static void applyConcurrently(
      List<JobId> ids, Consumer<JobId> change, Map<JobId, Problem> refusals) {
    applyConcurrently(ids, _ -> 0, change, refusals);
  }

  private static void applyConcurrently(
      List<JobId> ids,
      ToLongFunction<JobId> patchedLength,
      Consumer<JobId> change,
      Map<JobId, Problem> refusals) {
    Semaphore permits = new Semaphore(MAX_CONCURRENT_JOBS);

    Consumer<JobId> apply =
        inheriting(
            Tracing.REQUEST,
            inheriting(AuditedRequest.CURRENT, inheriting(WaitingClient.CURRENT, change)));
    SharedWorkMeter work = new SharedWorkMeter(WorkMeter.current());
    try (ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor()) {
      for (JobId id : ids) {
        int weight =
            Math.clamp(
                1 + patchedLength.applyAsLong(id) / PATCHED_CHARS_PER_JOB, 1, MAX_CONCURRENT_JOBS);
        permits.acquireUninterruptibly(weight);
        workers.execute(() -> {
          try {
            work.run(() -> attempt(id, apply, refusals));
          } finally {
            permits.release(weight);
          }
        });
      }
    }
  }

  /// Returns an action that has this thread's binding of `key` on any thread.
  private static <T> Consumer<JobId> inheriting(ScopedValue<T> key, Consumer<JobId> action) {
    if (!key.isBound()) {
      return action;
    }
    ScopedValue.Carrier binding = ScopedValue.where(key, key.get());
    return id -> binding.run(() -> action.accept(id));
  }

  private static void attempt(JobId id, Consumer<JobId> action, Map<JobId, Problem> refusals) {
    try {
      action.accept(id);
    } catch (ProblemException refusal) {
      refusals.put(id, refusal.problem());
    }
  }

  /// Writes the result as an unclosed object.
  private static JsonBuffer result(
      Selection selection, Map<JobId, Problem> refusals, boolean dryRun, int recurring) {
    JsonBuffer out = new JsonBuffer().open('{');
    out.name("done").number(selection.ids.size() - refusals.size());
    out.name("refused").number(refusals.size()).name("refusals").open('[');
    for (JobId id : first(selection, refusals::containsKey)) {
      out.open('{').name("job_id").text(id.name());
      Problem problem = Objects.requireNonNull(refusals.get(id));
      out.name("code").text(problem.codeText()).name("detail").text(problem.detail()).close('}');
    }
    out.close(']');
    if (dryRun) {
      out.name("dry_run").bool(true).name("job_ids").open('[');
      first(selection, id -> !refusals.containsKey(id)).forEach(id -> out.text(id.name()));
      out.close(']').name("recurring").number(recurring);
    }
    if (selection.next != null) {
      out.name("next_cursor").text(Cursor.of(selection.next));
    }
    return out;
  }

  private static List<JobId> first(Selection selection, Predicate<JobId> condition) {
    return selection.ids.stream().filter(condition).limit(MAX_LISTED_JOBS).toList();
  }
}
