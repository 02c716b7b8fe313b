package io.scheduleddb.web.endpoint.common;

import io.scheduleddb.api.Problem;
import io.scheduleddb.api.ProblemException;
import io.scheduleddb.api.ResultPage;
import io.scheduleddb.api.ScanBudget;
import io.scheduleddb.api.job.Job;
import io.scheduleddb.api.job.JobFilter;
import io.scheduleddb.api.job.JobId;
import io.scheduleddb.api.log.Replicator.Consistency;
import io.scheduleddb.api.service.NodeServices;
import io.scheduleddb.api.service.OverviewService;
import io.scheduleddb.web.http.ApiRequest;
import java.util.Iterator;
import java.util.Objects;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;

/// Completes the filter `parent`. The store finds children by a label that any job may have, so
/// this removes the matches that have no parent.
public final class ChildFilter {
  private ChildFilter() {}

  public static <K> ResultPage<Job, K> jobs(ApiRequest request, ResultPage<Job, K> page) {
    return filtered(request, page, job -> isChild(node(request), job));
  }

  /// Filters items that belong to the job with the ID that `id` returns.
  public static <T, K> ResultPage<T, K> ofJobs(
      ApiRequest request, ResultPage<T, K> page, Function<T, JobId> id) {
    return filtered(request, page, item -> isChild(node(request), id.apply(item)));
  }

  /// Counts the children that match a filter, up to `limit`.
  public static OverviewService.Matches count(ApiRequest request, JobFilter filter, int limit) {
    ScanBudget budget = new ScanBudget();
    int count = 0;
    Long after = 0L;
    do {
      ResultPage<Job, Long> page =
          jobs(
              request,
              request
                  .parts()
                  .scheduling()
                  .jobs(filter, after, ListResponse.MAX_LIMIT, Consistency.LOCAL));
      for (Iterator<Job> children = page.items(); children.hasNext(); children.next()) {
        count++;
      }
      after = page.next();
    } while (after != null && count < limit && budget.hasTime());
    return new OverviewService.Matches(Math.min(count, limit), after == null || count >= limit);
  }

  private static <T, K> ResultPage<T, K> filtered(
      ApiRequest request, ResultPage<T, K> page, Predicate<T> isChild) {
    if (request.query().one("parent") == null) {
      return page;
    }
    Spliterator<T> items = Spliterators.spliteratorUnknownSize(page.items(), Spliterator.ORDERED);
    return new ResultPage<>(
        StreamSupport.stream(items, false).filter(isChild).iterator(), page.read(), page.next());
  }

  private static boolean isChild(NodeServices node, Job job) {
    return node.services().steps().childKey(job) != null;
  }

  private static boolean isChild(NodeServices node, JobId id) {
    try {
      return isChild(node, node.scheduling().job(id, Consistency.LOCAL));
    } catch (ProblemException e) {
      if (e.problem().kind() != Problem.Kind.NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  private static NodeServices node(ApiRequest request) {
    return Objects.requireNonNull(request.node());
  }
}
